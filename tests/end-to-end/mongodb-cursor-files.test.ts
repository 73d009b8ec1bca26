import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { DocumentdbServers, skipWithoutDocumentdb } from "../harness/documentdb-servers.ts";

describe.skipIf(skipWithoutDocumentdb)("cursor files on a volume of 400 MB", () => {
  const servers = new DocumentdbServers();
  beforeAll(() => servers.start({ VOLUME_MB: "400" }));
  afterAll(() => servers.close());

  it("are limited in size, and deleted before they fill the volume", async () => {
    const client = servers.client();
    onTestFinished(() => client.close());
    const texts = client.db().collection("texts");
    await texts.insertOne({ text: "x".repeat(1_000_000) });
    const openCursor = async (megabytes: number) => {
      const copies = [{ $addFields: { n: { $range: [0, megabytes] } } }, { $unwind: "$n" }];
      const cursor = texts.aggregate(copies, { batchSize: 1 });
      await cursor.next();
      return cursor;
    };
    const { freeBytes: freeAtStart = 0 } = await servers.seattle.state();
    await expect(openCursor(40)).rejects.toThrow("exceeded the limit 32 MB");

    // The agent looks once a second, so wait until it has seen each file.
    const oldest = await openCursor(25);
    const areDeleted = () => servers.seattle.log.includes("files of open cursors");
    for (let megabytes = 50; megabytes < 400 && !areDeleted(); megabytes += 25) {
      // The agent cancels the query that is running when it deletes the files.
      await openCursor(25).catch(async (error: unknown) => {
        expect(error).toMatchObject({ message: "canceling statement due to user request" });
        await expect.poll(areDeleted).toBe(true);
      });
      const expectedFree = freeAtStart - (megabytes - 10) * 1e6;
      await servers.seattle.until("it has measured", ({ freeBytes = 0 }) => freeBytes < expectedFree || areDeleted());
    }

    await expect(oldest.next()).rejects.toMatchObject({ code: 43 });
    await texts.insertOne({ text: "the standby is still in sync" });
    expect(servers.seattle.log).not.toContain("dropped the replication slots");
  });
});
