import { EventEmitter } from "node:events";
import pg from "pg";
import { expect, it } from "vitest";
import { oneLoginAtATime } from "./one-login.ts";

it("serves waiting commands with the first connection, and logs in once at a time", async () => {
  const logins: ((error?: Error) => void)[] = [];
  class Client extends EventEmitter {
    readonly _queryable = true;
    connect(done: (error?: Error) => void): void {
      logins.push(done);
    }
  }
  const pool = new pg.Pool({ max: 5, idleTimeoutMillis: 0, Client: Client as unknown as new () => pg.ClientBase });
  const checkOut = oneLoginAtATime(pool);
  const [first, second, third, fourth] = [checkOut(), checkOut(), checkOut(), checkOut()];
  expect(logins).toHaveLength(1);

  logins[0]?.();
  const connection = await first;
  connection.release();
  expect(await third).toBe(connection);
  expect(logins).toHaveLength(2);

  // A failed login doesn't block the others.
  logins[1]?.(new Error("refused"));
  await expect(second).rejects.toThrow("refused");
  await expect.poll(() => logins).toHaveLength(3);
  logins[2]?.();
  expect(await fourth).not.toBe(connection);
});
