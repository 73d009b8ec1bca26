import { spawn, spawnSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { MongoClient } from "mongodb";

export const hasMongod = spawnSync("mongod", ["--version"]).status === 0;

/** A real mongod from the PATH. */
export interface Mongod {
  url(database: string): string;
  close(): Promise<void>;
}

export async function startMongod(kind: "stand-alone" | "replica-set"): Promise<Mongod> {
  const folder = mkdtempSync(join(tmpdir(), "ratings-mongod-"));
  const isSet = kind === "replica-set";
  const server = spawn(
    "mongod",
    ["--dbpath", folder, "--port", "0", "--bind_ip", "127.0.0.1", ...(isSet ? ["--replSet", "ratings"] : [])],
    { stdio: ["ignore", "pipe", "ignore"] },
  );
  const ended = once(server, "exit");
  const port = await findPort(server.stdout);
  const url = (database: string): string => `mongodb://127.0.0.1:${port}/${database}?directConnection=true`;
  if (isSet) await initiate(url("admin"), port);
  return {
    url,
    async close() {
      server.kill("SIGKILL");
      await ended;
      rmSync(folder, { recursive: true });
    },
  };
}

/** Reads the port that the server chose from its log, which has a JSON object in each line. */
async function findPort(log: NodeJS.ReadableStream): Promise<number> {
  return await new Promise((resolve, reject) => {
    const lines = createInterface(log);
    lines.on("line", (line) => {
      const { msg, attr } = JSON.parse(line) as { msg: string; attr?: { port?: number } };
      if (msg === "Waiting for connections") resolve(attr?.port ?? 0);
    });
    lines.on("close", () => reject(new Error("mongod exited during startup")));
  });
}

async function initiate(url: string, port: number): Promise<void> {
  const client = new MongoClient(url);
  try {
    const members = [{ _id: 0, host: `127.0.0.1:${port}` }];
    await client.db().command({ replSetInitiate: { _id: "ratings", members } });
    while (!(await client.db().command({ hello: 1 }))["isWritablePrimary"]);
  } finally {
    await client.close();
  }
}
