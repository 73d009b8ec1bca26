import { Ajv } from "ajv";
import type { Options } from "ajv";

/** Returns a compiler for large third-party schemas. It doesn't check or optimize them, because that takes longer than the tests' validations. */
export function schemaCompiler(options: Options = {}): Ajv {
  return new Ajv({
    strict: false,
    allErrors: true,
    validateFormats: false,
    validateSchema: false,
    code: { optimize: false },
    ...options,
  });
}
