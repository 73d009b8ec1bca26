import { deserialize, Int32, serialize, type Document } from "bson";
import type pg from "pg";

/** https://github.com/mongodb/mongo/blob/master/src/mongo/base/error_codes.yml */
const CODES = {
  InternalError: 1,
  BadValue: 2,
  FailedToParse: 9,
  Unauthorized: 13,
  TypeMismatch: 14,
  AuthenticationFailed: 18,
  IllegalOperation: 20,
  LockTimeout: 24,
  NamespaceNotFound: 26,
  IndexNotFound: 27,
  PathNotViable: 28,
  ConflictingUpdateOperators: 40,
  CursorNotFound: 43,
  NamespaceExists: 48,
  MaxTimeMSExpired: 50,
  DollarPrefixedFieldName: 52,
  EmptyFieldName: 56,
  CommandNotFound: 59,
  WriteConcernFailed: 64,
  ImmutableField: 66,
  CannotCreateIndex: 67,
  IndexAlreadyExists: 68,
  InvalidOptions: 72,
  InvalidNamespace: 73,
  IndexOptionsConflict: 85,
  IndexKeySpecsConflict: 86,
  WriteConflict: 112,
  CommandNotSupported: 115,
  DocumentValidationFailure: 121,
  FailedToSatisfyReadPreference: 133,
  ExceededMemoryLimit: 146,
  TransactionTooOld: 225,
  NoSuchTransaction: 251,
  OperationNotSupportedInTransaction: 263,
  BSONObjectTooLarge: 10334,
  DuplicateKey: 11000,
  OutOfDiskSpace: 14031,
} as const;
export type CodeName = keyof typeof CODES;

/** SQLSTATEs of the DocumentDB extension and of PostgreSQL. The extension has hundreds more for invalid use of operators, which become BadValue. */
const SQLSTATES: Readonly<Record<string, CodeName>> = {
  M0000: "InternalError",
  M0003: "FailedToParse",
  M0004: "TypeMismatch",
  M0006: "IllegalOperation",
  M0008: "NamespaceNotFound",
  M0009: "IndexNotFound",
  M000A: "PathNotViable",
  M000D: "ConflictingUpdateOperators",
  M000E: "CursorNotFound",
  M000F: "NamespaceExists",
  M000G: "DollarPrefixedFieldName",
  M000J: "EmptyFieldName",
  M000M: "ImmutableField",
  M000N: "CannotCreateIndex",
  M000O: "IndexAlreadyExists",
  M000P: "InvalidOptions",
  M000Q: "InvalidNamespace",
  M000R: "IndexOptionsConflict",
  M000S: "IndexKeySpecsConflict",
  M000U: "CommandNotSupported",
  M000W: "ExceededMemoryLimit",
  M0016: "OperationNotSupportedInTransaction",
  M001B: "BSONObjectTooLarge",
  M001C: "DuplicateKey",
  M00CO: "DocumentValidationFailure",
  M00F1: "WriteConflict",
  HF225: "TransactionTooOld",
  "0A000": "CommandNotSupported",
  "23505": "DuplicateKey",
  "40001": "WriteConflict",
  "40P01": "WriteConflict",
  "42501": "Unauthorized",
  "42P01": "NamespaceNotFound",
  "53100": "OutOfDiskSpace",
  "55P03": "LockTimeout",
  "57014": "MaxTimeMSExpired",
};

const CONFLICTS: readonly CodeName[] = ["WriteConflict", "LockTimeout"];

export type Label = "RetryableWriteError" | "TransientTransactionError" | "UnknownTransactionCommitResult";

/** An error in MongoDB's format. */
export class CommandError extends Error {
  override readonly name = "CommandError";
  readonly codeName: CodeName;
  readonly labels: readonly Label[];

  constructor(codeName: CodeName, message: string, labels: readonly Label[] = [], options?: ErrorOptions) {
    super(message, options);
    this.codeName = codeName;
    this.labels = labels;
  }
}

export function describeError({ message, codeName, labels }: CommandError): Document {
  return {
    ok: 0,
    errmsg: message,
    code: CODES[codeName],
    codeName,
    ...(labels.length === 0 ? {} : { errorLabels: labels }),
  };
}

/** `error`: PostgreSQL's response to a statement. */
export function translateError(error: pg.DatabaseError, inTransaction: boolean): CommandError {
  const codeName = codeNameOf(error.code ?? "");
  // Another client changed the same document first, or created the same collection: the whole transaction can be repeated.
  const conflicts = inTransaction && (CONFLICTS.includes(codeName) || error.message.startsWith("Unable to create the"));
  if (conflicts) return new CommandError("WriteConflict", error.message, ["TransientTransactionError"]);
  return new CommandError(codeName, error.message);
}

function codeNameOf(sqlState: string): CodeName {
  return SQLSTATES[sqlState] ?? (sqlState.startsWith("M") ? "BadValue" : "InternalError");
}

/** In responses, the extension encodes SQLSTATEs like PostgreSQL's source: five characters of 6 bits each (MAKE_SQLSTATE in elog.h). */
export function decodeCode(encoded: number): CodeName {
  const characters = [0, 6, 12, 18, 24].map((bits) => String.fromCharCode(((encoded >> bits) & 0x3f) + 0x30));
  return codeNameOf(characters.join(""));
}

/** Converts the codes in the `writeErrors` of a response to MongoDB's; returns the same bytes if there are none. */
export function translateWriteErrors(answer: Uint8Array, namespace: string): Uint8Array {
  if (!Buffer.from(answer.buffer, answer.byteOffset, answer.byteLength).includes("writeErrors")) return answer;
  const document = deserialize(answer, { promoteValues: false, bsonRegExp: true });
  // findAndModify returns a user's document, which may contain the word.
  if (document["writeErrors"] === undefined) return answer;
  for (const error of document["writeErrors"] as { code: Int32; errmsg: string }[]) {
    const codeName = decodeCode(Number(error.code));
    error.code = new Int32(CODES[codeName]);
    if (codeName !== "DuplicateKey") continue;
    // Applications match on this MongoDB message.
    const [, index = ""] = /Index '(.*)'/.exec(error.errmsg) ?? [];
    error.errmsg = `E11000 duplicate key error collection: ${namespace} index: ${index}`;
  }
  return serialize(document);
}

/** Throws if a translated response has a conflict among its `writeErrors`. Drivers retry a transaction only if the whole command fails. */
export function throwIfConflict(answer: Uint8Array): void {
  const errors = deserialize(answer)["writeErrors"] as readonly { code: number; errmsg: string }[];
  const conflict = errors.find(({ code }) => CONFLICTS.some((name) => CODES[name] === code));
  if (conflict) throw new CommandError("WriteConflict", conflict.errmsg, ["TransientTransactionError"]);
}
