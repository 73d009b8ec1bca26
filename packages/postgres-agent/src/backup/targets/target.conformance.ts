import { randomBytes } from "node:crypto";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import type { BackupTarget } from "./target.ts";

export interface TargetUnderTest {
  readonly target: BackupTarget;
  readonly close: () => Promise<void>;
}

/** Conformance tests for implementations of BackupTarget. `open` returns an empty target. */
export function describeTarget(name: string, open: () => Promise<TargetUnderTest>): void {
  describe(`${name} is a BackupTarget`, () => {
    const { signal } = new AbortController();
    let subject: TargetUnderTest;
    let target: BackupTarget;
    beforeAll(async () => {
      subject = await open();
      target = subject.target;
    });
    afterAll(() => subject.close());

    it("returns what was stored, byte by byte, also when it is empty or large", async () => {
      const contents = { "whole/empty": Buffer.alloc(0), "whole/large": randomBytes(9 * 1024 * 1024 + 1) };
      for (const [path, content] of Object.entries(contents)) {
        await target.put(path, content, signal);
        expect((await target.get(path, signal))?.equals(content)).toBe(true);
      }
    });

    it("has nothing under a name that was never stored", async () => {
      expect(await target.get("never/stored", signal)).toBeUndefined();
      expect(await target.list("never/", signal)).toEqual([]);
    });

    it("lists by prefix, sorted, with sizes and its own time", async () => {
      for (const path of ["list/wal/b.gz", "list/wal/a.gz", "list/wal-2/c", "list/base/d"])
        await target.put(path, Buffer.from(path), signal);
      const found = await target.list("list/wal/", signal);
      expect(found.map((object) => [object.name, object.bytes])).toEqual([
        ["list/wal/a.gz", 13],
        ["list/wal/b.gz", 13],
      ]);
      // The target uses this machine's clock, but file systems round timestamps.
      for (const { modifiedAt } of found) expect(Math.abs(modifiedAt.getTime() - Date.now())).toBeLessThan(60_000);
      expect((await target.list("list/wal", signal)).length).toBe(3);
    });

    it("replaces the newest, unfinished segment", async () => {
      await target.put("wal/1.partial.gz.age", Buffer.from("less"), signal);
      await target.put("wal/1.partial.gz.age", Buffer.from("more"), signal);
      expect(String(await target.get("wal/1.partial.gz.age", signal))).toBe("more");
    });

    it("stores the same object twice, as after an answer that was lost", async () => {
      await target.put("twice", Buffer.from("same"), signal);
      await target.put("twice", Buffer.from("same"), signal);
      expect(String(await target.get("twice", signal))).toBe("same");
    });

    it("removes an object once and for all, where it may", async () => {
      if (target.remove === undefined) return;
      await target.put("removed", Buffer.from("x"), signal);
      await target.remove("removed", signal);
      await target.remove("removed", signal);
      expect(await target.get("removed", signal)).toBeUndefined();
    });

    it("ends at once when it is told to", async () => {
      await expect(target.put("aborted", Buffer.from("x"), AbortSignal.abort())).rejects.toThrow();
    });
  });
}
