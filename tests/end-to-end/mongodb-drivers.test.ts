import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { DocumentdbServers, freePort, skipWithoutDocumentdb } from "../harness/documentdb-servers.ts";

const folder = join(import.meta.dirname, "mongodb-drivers");
/** Folder with the JAR files of org.mongodb:mongodb-driver-sync and its dependencies. */
const jars = process.env["MONGODB_JAVA_DRIVER"];
/** A checkout of MicrosoftDocs/mslearn-aks-workshop-ratings-api, the pattern's own application, with its dependencies. */
const upstream = process.env["UPSTREAM_RATINGS_API"];

interface Driver {
  readonly name: string;
  readonly command: (url: string, authorities: string) => readonly string[];
  /** What to install if it is missing. */
  readonly missing?: string | undefined;
}

const drivers: readonly Driver[] = [
  { name: "mongoose", command: (url) => [process.execPath, join(folder, "mongoose.mjs"), url] },
  {
    name: "pymongo",
    command: (url) => ["python3", join(folder, "driver.py"), url],
    missing: works("python3", "-c", "import pymongo") ? undefined : "run pip install pymongo",
  },
  {
    name: "Java",
    command: (url, authorities) => ["java", "-cp", `${jars}/*`, join(folder, "Driver.java"), url, authorities],
    missing:
      jars !== undefined && works("java", "--version")
        ? undefined
        : "it needs a JDK, and MONGODB_JAVA_DRIVER with the JAR files",
  },
];

function works(command: string, ...words: readonly string[]): boolean {
  return spawnSync(command, words).status === 0;
}

describe.skipIf(skipWithoutDocumentdb)("drivers at the MongoDB gateway", () => {
  const servers = new DocumentdbServers();
  beforeAll(() => servers.start());
  afterAll(() => servers.close());

  for (const { name, command, missing } of drivers) {
    const isSkipped = missing !== undefined && process.env["HOLDFAST_CI"] === undefined;
    if (isSkipped) console.warn(`skipped: the test with ${name}: ${missing}`);
    it.skipIf(isSkipped)(
      `${name} logs in, uses documents, indexes and transactions, and repeats writes during a failover`,
      async () => {
        const [program = "", ...words] = command(servers.url(name.toLowerCase()), servers.authorities);
        const child = spawn(program, words, { stdio: ["pipe", "pipe", "inherit"] });
        const output = text(child.stdout);
        const exited = once(child, "exit");
        await Promise.race([once(child.stdout, "data"), exited]);
        await servers.moveAway();
        child.stdin.end();
        expect(await exited).toEqual([0, null]);
        const [, confirmed, stored] = /confirmed (\d+) stored (\d+)/.exec(await output) ?? [];
        expect(stored).toBe(confirmed);
        expect(Number(confirmed)).toBeGreaterThan(20);
      },
    );
  }

  it.skipIf(upstream === undefined)("the pattern's ratings API runs unmodified, also after a failover", async () => {
    const port = await freePort();
    const env = { MONGODB_URI: servers.url("upstream"), PORT: String(port) };
    // It prints the password.
    const child = spawn(process.execPath, ["server.js"], { cwd: upstream, env, stdio: "ignore" });
    onTestFinished(() => void child.kill());
    const call = async (path: string, options: RequestInit = {}) => {
      // The upstream application hangs on a request for ratings if there are none.
      const response = await fetch(`http://127.0.0.1:${port}/api/${path}`, {
        signal: AbortSignal.timeout(3000),
        ...options,
      });
      return ((await response.json()) as { payload: readonly { _id: string }[] }).payload;
    };
    const eventually = (path: string) => expect.poll(() => call(path), { timeout: 60_000, interval: 500 });
    await eventually("sites/FR").toMatchObject({ shortCode: "FR" });
    await eventually("items").toHaveLength(4);
    const [item] = await call("items");
    const body = JSON.stringify({ userIp: "192.0.2.1", ratings: [{ id: item!._id, rating: 4 }] });
    const rate = () => call("rate", { method: "POST", headers: { "content-type": "application/json" }, body });
    await rate();
    await eventually("items/rated").toMatchObject([{ votes: 1, stars: 4 }]);
    await Promise.all([servers.moveAway(), rate()]);
    await eventually("items/rated").toMatchObject([{ votes: 2, stars: 8 }]);
  });
});
