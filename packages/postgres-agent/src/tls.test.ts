import { expect, it } from "vitest";
import { makeTlsFiles } from "./testing/tls-files.ts";
import { problemOf } from "./tls.ts";

it("refuses a valid certificate that is followed by a damaged one", () => {
  const files = makeTlsFiles(["127.0.0.1"]);
  expect(problemOf(files)).toBeUndefined();
  const certificate = `${files.certificate}\n-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n`;
  expect(problemOf({ ...files, certificate })).toContain("not in PEM format");
});
