import { EventEmitter } from "node:events";
import type { Client, Connection } from "pg";
import { expect, it, vi } from "vitest";
import { TimelineEnded, WalStream } from "./wal-stream.ts";

it("ends the copy at a promotion even while the sink hangs, and then writes the remaining WAL", async () => {
  const calls = { query: vi.fn(), sendCopyFromChunk: vi.fn(), endCopyFrom: vi.fn() };
  const connection = Object.assign(new EventEmitter(), calls, { stream: { writable: true, resume: vi.fn() } });
  const client = { query: (stream: WalStream) => stream.submit(connection as unknown as Connection) };
  let resume = (): void => undefined;
  const hanging = new Promise<void>((resolve) => (resume = resolve));
  const sink = { write: vi.fn(() => hanging), flush: () => Promise.resolve(0n), close: () => Promise.resolve() };
  const stream = new WalStream(client as unknown as Client, { position: 0n, timeline: 1 }, "backup", sink);

  stream.handleCopyData({ chunk: Buffer.concat([Buffer.from("w"), Buffer.alloc(32)]) }, connection as never);
  connection.emit("copyDone");
  stream.flushSoon();
  stream.handleReadyForQuery();
  expect(calls.endCopyFrom).toHaveBeenCalledOnce();
  expect(calls.sendCopyFromChunk).not.toHaveBeenCalled();

  resume();
  await expect(stream.failed).rejects.toBeInstanceOf(TimelineEnded);
  expect(sink.write).toHaveBeenCalledOnce();
  await stream.close();
});
