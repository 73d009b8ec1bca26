import { once } from "node:events";
import { createServer } from "node:http2";
import type { AddressInfo } from "node:net";
import { expect, it } from "vitest";
import { performAction } from "./probe-action.ts";

const NOT_SERVING = 2;

/** A gRPC server as a probe sees it; `status` is what its health service reports for the service `shop`. */
async function probe(status: number, service: string) {
  const server = createServer();
  server.on("stream", (stream, headers) => {
    const chunks: Buffer[] = [];
    stream.on("data", (chunk: Buffer) => chunks.push(chunk));
    stream.on("end", () => {
      const isKnown = Buffer.concat(chunks).subarray(7).toString() === "shop";
      expect(headers[":path"]).toBe("/grpc.health.v1.Health/Check");
      stream.respond({ ":status": 200, "content-type": "application/grpc" }, { waitForTrailers: true });
      stream.on("wantTrailers", () => stream.sendTrailers({ "grpc-status": isKnown ? "0" : "5" }));
      stream.end(isKnown ? Buffer.from([0, 0, 0, 0, 2, 8, status]) : undefined);
    });
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = server.address() as AddressInfo;
  const container = { name: "shop", image: "shop" };
  const target = { container, address: "127.0.0.1", execute: () => Promise.reject(new Error("not asked")) };
  const outcome = await performAction({ grpc: { port, service } }, target, 5_000);
  server.close();
  return outcome;
}

it("asks a gRPC server for the health of a service", async () => {
  expect(await probe(1, "shop")).toEqual({ ok: true, output: "" });
  expect(await probe(NOT_SERVING, "shop")).toMatchObject({ ok: false });
  expect(await probe(1, "other")).toMatchObject({ ok: false });
});
