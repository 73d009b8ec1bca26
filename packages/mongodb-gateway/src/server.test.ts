import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { serialize } from "bson";
import { pino } from "pino";
import { expect, it, onTestFinished, vi } from "vitest";
import { Backend } from "./backend.ts";
import { Primary } from "./primary.ts";
import { Gateway } from "./server.ts";

/** Sends an OP_MSG with `ping`, and waits for the reply. */
async function ping(socket: Socket): Promise<void> {
  const message = Buffer.concat([Buffer.alloc(21), serialize({ ping: 1, $db: "admin" })]);
  message.writeInt32LE(message.length, 0);
  message.writeInt32LE(2013, 12);
  socket.write(message);
  await once(socket, "data");
}

it("closes connections that stay silent before a login, but keeps a driver's monitoring connection", async () => {
  const log = pino({ level: "silent" });
  const primary = new Primary({ url: "postgresql://unused", connectionsMax: 1, waitMs: 1 }, log);
  const gateway = new Gateway(new Backend(primary), { connectionsMax: 10, log, onCommand: () => undefined });
  const port = await gateway.listen(0, "127.0.0.1");
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(async () => {
    vi.useRealTimers();
    await Promise.all([gateway.close(), primary.close()]);
  });
  const open = () => connect(port, "127.0.0.1").on("error", () => undefined);
  const closed = (socket: Socket) => new Promise((resolve) => socket.once("close", resolve));

  const [silent, incomplete, monitor] = [open(), open(), open()];
  incomplete.write(Buffer.from([100, 0, 0, 0]));
  await ping(monitor);
  while (gateway.connections < 3) await nextTurn();
  vi.advanceTimersByTime(10_000);
  await Promise.all([silent, incomplete].map(closed));
  await ping(monitor);
  vi.advanceTimersByTime(120_000);
  await closed(monitor);
  expect(gateway.connections).toBe(0);
});
