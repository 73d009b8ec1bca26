import type pg from "pg";

export interface Lent<Client> {
  readonly connection: Client;
  readonly release: (close?: boolean) => void;
}

/** `isBrief`: the caller releases the connection after one command, so it may get the spare one. */
export type CheckOut<Client> = (isBrief: boolean) => Promise<Lent<Client>>;

/** A connection outside the pool that is already logged in. */
interface Spare<Client> {
  readonly connection: Client;
  readonly isUsable: () => boolean;
}

/**
 * Returns a replacement for `pool.connect` that opens only one connection at a time. A login costs the server as much as dozens of commands. After a
 * failover all commands need a connection at once, and one that is ready can serve them sooner than many logins that compete for the CPU.
 */
export function oneLoginAtATime<Client>(pool: pg.Pool, spare: Spare<Client>): CheckOut<Client> {
  let isLoggingIn = false;
  let isSpareAvailable = true;
  const waiting: (() => void)[] = [];
  const wake = (): void => {
    for (const resolve of waiting.splice(0)) resolve();
  };
  pool.on("release", wake);

  const lendSpare = (): Lent<Client> => {
    isSpareAvailable = false;
    const release = (close = false): void => {
      // Its owner still needs it, so after an error it stays open, but isn't lent again.
      isSpareAvailable = !close;
      wake();
    };
    return { connection: spare.connection, release };
  };

  const lendFromPool = async (): Promise<Lent<Client>> => {
    const before = pool.totalCount;
    let connecting = pool.connect();
    if (pool.totalCount > before) {
      isLoggingIn = true;
      connecting = connecting.finally(() => {
        isLoggingIn = false;
        wake();
      });
    }
    const client = await connecting;
    return { connection: client as Client, release: (close) => client.release(close) };
  };

  return async (isBrief) => {
    for (;;) {
      if (pool.idleCount > pool.waitingCount) return await lendFromPool();
      if (isBrief && isSpareAvailable && spare.isUsable()) return lendSpare();
      if (!isLoggingIn) return await lendFromPool();
      await new Promise<void>((resolve) => waiting.push(resolve));
    }
  };
}
