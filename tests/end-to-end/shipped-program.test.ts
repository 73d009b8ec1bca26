import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { listCommands } from "../../packages/holdfast/src/testing/list-commands.ts";
import { runCaptured } from "../../packages/holdfast/src/testing/run-captured.ts";
import type { Captured } from "../../packages/holdfast/src/testing/run-captured.ts";

const program = fileURLToPath(new URL("../../packages/holdfast/bin/holdfast.js", import.meta.url));
const example = fileURLToPath(new URL("../../examples/ratings/holdfast.yaml", import.meta.url));

const folder = mkdtempSync(join(tmpdir(), "holdfast-shipped-"));
const file = join(folder, "flotte-é.yaml");
const old = join(folder, "old.yaml");
const unusable = join(folder, "unusable.yaml");
/** Output folder. Both programs use the same path, one after the other. */
const out = join(folder, "out");

/** Points to a folder without a running lab. */
const environment = { HOLDFAST_LAB_DIR: join(folder, "lab"), KUBECONFIG: join(folder, "no-kubeconfig") };

beforeAll(() => {
  Object.assign(process.env, environment);
  const text = readFileSync(example, "utf8")
    .replaceAll("seattle-1", "Zürich → 東京 🏔")
    .replace("  - store: ratings-db\n", "  - store: ratings-db # täglich – “sicher”\n");
  writeFileSync(old, text);
  writeFileSync(file, text.replace("replicas: 2", "replicas: 1"));
  writeFileSync(unusable, text.replace("ttl: 1s", "ttl: 1 Sekündchen # …"));
});
afterAll(() => rmSync(folder, { recursive: true }));

function runShipped(argv: readonly string[]): Promise<Captured> {
  return new Promise((resolve) => {
    const env = { PATH: process.env["PATH"], HOME: folder, ...environment };
    execFile(process.execPath, [program, ...argv], { env, maxBuffer: 64e6 }, (error, stdout, stderr) => {
      resolve({ exitCode: Number(error?.code ?? 0) as Captured["exitCode"], out: stdout, err: stderr });
    });
  });
}

async function withFiles(running: Promise<Captured>) {
  const { exitCode, out: printed, err } = await running;
  // Only the speed of holdfast simulate differs.
  const stdout = printed.replace(/"runsPerSecond": \d+|\d+ per second/, "");
  const files = readdirSync(out, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name))
    .sort()
    .map((name) => [name, readFileSync(name, "utf8")]);
  rmSync(out, { recursive: true });
  mkdirSync(out);
  return { exitCode, stdout, err, files };
}

/** Arguments for each command, so that both programs get past argument validation. */
const argumentsOf: Readonly<Record<string, readonly string[]>> = {
  init: [out],
  check: [file, "--against", old],
  explain: ["backup-taken"],
  "lab up": [unusable],
  "lab status": [],
  "lab kill": ["seattle"],
  "lab freeze": ["seattle"],
  "lab thaw": ["seattle"],
  "lab start": ["seattle"],
  "lab cut": ["seattle", "portland"],
  "lab heal": ["seattle", "portland"],
  "lab down": [],
  "lab install": ["mysql"],
  "lab logs": ["seattle"],
  "lab kubeconfig": ["seattle"],
  render: [file, "--out", join(out, "rendered")],
  doctor: [file],
  plan: [file],
  apply: [file, "--yes"],
  history: [file],
  rollback: [file, "--yes"],
  delete: [file, "--yes"],
  "images push": ["--registry", "registry.example", "--base", join(folder, "no-base.tar")],
  "images save": [join(out, "images.tar"), "--registry", "registry.example", "--base", join(folder, "no-base.tar")],
  rotate: [file, "--store", "ratings-db"],
  status: [file],
  switchover: ["ratings-db", file, "--to", "portland"],
  failover: ["ratings-db", file, "--to", "portland", "--accept-data-loss"],
  backups: [file],
  backup: ["ratings-db", file],
  restore: ["ratings-db", file, "--to-time", "2026-12-18T14:59:59Z"],
  "rebuild-register": ["ratings-db", file, "--to", "portland", "--accept-data-loss"],
  schema: [],
  simulate: [file, "--runs", "5"],
};

const commands = await listCommands();

describe("the shipped program prints and writes the same bytes as the sources", () => {
  beforeAll(() => mkdirSync(out));

  const expectSame = async (...argv: string[]) => {
    const shipped = await withFiles(runShipped(argv));
    expect(shipped, argv.join(" ")).toEqual(await withFiles(runCaptured(argv)));
    return shipped;
  };

  it("without a command", async () => {
    for (const argv of [[], ["--version"], ["--help"], ["chek"]]) await expectSame(...argv);
  });

  it.each(commands)("holdfast %s, its help and each of its formats", async (name, formats) => {
    const words = name.split(" ");
    await expectSame(...words, "--help");
    const given = argumentsOf[name];
    if (given === undefined) throw new Error(`add the arguments of holdfast ${name} to this test`);
    if (formats.length === 0) await expectSame(...words, ...given);
    for (const format of formats) await expectSame(...words, ...given, "--format", format);
  });

  it("with text that isn't ASCII, in a report and in an error", async () => {
    const report = await expectSame("check", file, "--format", "html", "--out", join(out, "report.html"));
    expect(JSON.stringify(report.files)).toContain("Zürich → 東京 🏔");
    expect((await expectSame("check", unusable)).err).toContain("1 Sekündchen # …");
  });
});
