import { expect, it } from "vitest";
import { Cursors } from "./cursors.ts";

it("deletes the files of cursors that are evicted, expired or killed, but not of finished ones", () => {
  const deleted: bigint[] = [];
  const cursors = new Cursors(2, (ids) => deleted.push(...ids));
  const cursor = { database: "shop", continuation: new Uint8Array(), batchSizeMax: 1 };
  for (const id of [1n, 2n, 3n]) cursors.keep(id, cursor, 0);
  expect(deleted).toEqual([1n]);
  cursors.finish(2n);
  cursors.keep(4n, cursor, 600_000);
  expect(deleted).toEqual([1n, 3n]);
  expect(cursors.kill([4n, 5n])).toEqual([4n]);
  expect(deleted).toEqual([1n, 3n, 4n]);
});
