import type { StoredWrite, Transfer, Writer } from "./judge.ts";

export const ACCOUNTS = 10;

export interface Contents {
  /** A write that took effect twice is listed twice. */
  readonly stored: readonly StoredWrite[];
  readonly transfers: readonly Transfer[];
  readonly balances: readonly number[];
}

/** An application's access to the store from one site. A write resolves when it is acknowledged, with its primary if the driver can report that. */
export interface StoreClient {
  /** Creates accounts with a balance of 0, and no other data. */
  prepare(): Promise<void>;
  write(id: number, sentAt: number): Promise<Writer | undefined>;
  transfer(transfer: Transfer): Promise<Writer | undefined>;
  /** Reads from the primary. */
  has(id: number): Promise<boolean>;
  /** The newest `sentAt` at `<store>-ro`, if the engine has that Service. Undefined while it has no writes. */
  readonly newestReadOnly?: () => Promise<number | undefined>;
  readAll(): Promise<Contents>;
  close(): Promise<void>;
}
