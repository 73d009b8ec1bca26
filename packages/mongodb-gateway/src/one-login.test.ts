import { EventEmitter } from "node:events";
import pg from "pg";
import { expect, it, vi } from "vitest";
import { oneLoginAtATime } from "./one-login.ts";

function setUp() {
  const logins: ((error?: Error) => void)[] = [];
  class Client extends EventEmitter {
    readonly _queryable = true;
    connect(done: (error?: Error) => void): void {
      logins.push(done);
    }
  }
  const pool = new pg.Pool({ max: 5, idleTimeoutMillis: 0, Client: Client as unknown as new () => pg.ClientBase });
  const spare = { connection: {}, isUsable: vi.fn(() => true) };
  return { logins, spare, checkOut: oneLoginAtATime(pool, spare) };
}

it("serves waiting commands with the first connection, and logs in once at a time", async () => {
  const { logins, checkOut } = setUp();
  const [first, second, third, fourth] = [checkOut(false), checkOut(false), checkOut(false), checkOut(false)];
  expect(logins).toHaveLength(1);

  logins[0]?.();
  const { connection, release } = await first;
  release();
  expect((await third).connection).toBe(connection);
  expect(logins).toHaveLength(2);

  // A failed login doesn't block the others.
  logins[1]?.(new Error("refused"));
  await expect(second).rejects.toThrow("refused");
  await expect.poll(() => logins).toHaveLength(3);
  logins[2]?.();
  expect((await fourth).connection).not.toBe(connection);
});

it("lends the spare connection to one brief command at a time, and never again after an error", async () => {
  const { logins, spare, checkOut } = setUp();
  const first = await checkOut(true);
  expect(first.connection).toBe(spare.connection);
  expect(logins).toHaveLength(0);

  const [, third, fourth] = [checkOut(true), checkOut(true), checkOut(true)];
  first.release();
  expect((await third).connection).toBe(spare.connection);
  (await third).release(true);
  logins[0]?.();
  await expect.poll(() => logins).toHaveLength(2);
  logins[1]?.();
  expect((await fourth).connection).not.toBe(spare.connection);
});

it("logs in once the spare connection is no longer usable", () => {
  const { logins, spare, checkOut } = setUp();
  spare.isUsable.mockReturnValue(false);
  void checkOut(true);
  expect(logins).toHaveLength(1);
});
