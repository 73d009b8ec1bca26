import { once } from "node:events";
import { createServer } from "node:net";
import type { AddressInfo, Server, Socket } from "node:net";
import { createServer as createTlsServer } from "node:tls";
import { serialize } from "bson";
import { afterEach, expect, it } from "vitest";
import { makeTlsFiles } from "@holdfast/postgres-agent/testing/tls-files";
import { mongodbReader } from "./index.ts";

const servers: Server[] = [];
const sockets = new Set<Socket>();
afterEach(() => {
  for (const socket of sockets) socket.destroy();
  for (const server of servers.splice(0)) server.close();
});

async function ask(server: Server): Promise<unknown> {
  servers.push(server);
  server.on("connection", (socket: Socket) => sockets.add(socket.on("error", () => undefined)));
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  return await mongodbReader.hello("127.0.0.1", port, AbortSignal.timeout(5000));
}

/** Responds in two parts, and closes the connection on anything but a MongoDB message, as mongod does with a TLS handshake. */
function respond(socket: Socket): void {
  socket.once("data", (request: Buffer) => {
    if (request.readInt32LE(12) !== 2013) return void socket.destroy();
    const document = serialize({ isWritablePrimary: true, setName: "rs", ok: 1 });
    const answer = Buffer.concat([Buffer.alloc(21), document]);
    answer.writeInt32LE(answer.length, 0);
    socket.write(answer.subarray(0, 30));
    setImmediate(() => socket.write(answer.subarray(30)));
  });
}

it("reads the state of a server with TLS, and of one without", async () => {
  const { certificate, key } = makeTlsFiles(["another.example"]);
  const encrypted = createTlsServer({ cert: certificate, key }, respond);
  expect(await ask(encrypted)).toMatchObject({ isWritablePrimary: true, setName: "rs" });
  expect(await ask(createServer(respond))).toMatchObject({ isWritablePrimary: true, setName: "rs" });
});

it("gives up a server that accepts the connection and doesn't respond", async () => {
  await expect(ask(createServer(() => undefined))).rejects.toThrow("no response within 2 s");
});
