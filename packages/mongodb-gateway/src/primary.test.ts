import { once } from "node:events";
import { createServer, type AddressInfo, type Socket } from "node:net";
import { pino } from "pino";
import { expect, it, onTestFinished } from "vitest";
import { Primary } from "./primary.ts";

/** PostgreSQL's message AuthenticationCleartextPassword. */
const ASK_FOR_PASSWORD = Buffer.from([0x52, 0, 0, 0, 8, 0, 0, 0, 3]);

it("connects in parallel while the server is silent, and logs in only where it responds", async () => {
  const open = new Set<Socket>();
  let received = "";
  const server = createServer((socket) => {
    open.add(socket);
    socket.on("data", (chunk) => (received += chunk.toString()));
    socket.on("error", () => undefined).on("close", () => open.delete(socket));
  }).listen(0, "127.0.0.1");
  await once(server, "listening");
  const url = `postgresql://shop:secret@127.0.0.1:${(server.address() as AddressInfo).port}/shop?sslmode=disable`;
  const primary = new Primary({ url, connectionsMax: 1, waitMs: 60_000 }, pino({ level: "silent" }));
  const command = primary.run(() => Promise.resolve(), { repeatable: true }).catch(() => undefined);
  onTestFinished(async () => {
    await primary.close();
    await command;
    server.close();
  });

  await expect.poll(() => open.size).toBeGreaterThanOrEqual(3);
  for (const socket of open) socket.write(ASK_FOR_PASSWORD);
  await expect.poll(() => open.size).toBe(1);
  await expect.poll(() => received.match(/secret/g)).toHaveLength(1);
});
