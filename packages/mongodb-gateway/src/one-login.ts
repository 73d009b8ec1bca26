import type pg from "pg";

/**
 * Returns a replacement for `pool.connect` that opens only one connection at a time. A login costs the server as much as dozens of commands. After a
 * failover all commands need a connection at once, and the first one that is ready can serve them sooner than many logins that compete for the CPU.
 */
export function oneLoginAtATime(pool: pg.Pool): () => Promise<pg.PoolClient> {
  let isLoggingIn = false;
  const waiting: (() => void)[] = [];
  const wake = (): void => {
    for (const resolve of waiting.splice(0)) resolve();
  };
  const mustWait = (): boolean => isLoggingIn && pool.idleCount <= pool.waitingCount;
  pool.on("release", wake);
  return async () => {
    while (mustWait()) await new Promise<void>((resolve) => waiting.push(resolve));
    const before = pool.totalCount;
    const connecting = pool.connect();
    if (pool.totalCount === before) return await connecting;
    isLoggingIn = true;
    return await connecting.finally(() => {
      isLoggingIn = false;
      wake();
    });
  };
}
