import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { LabSession } from "../harness/lab-session.ts";
import { fromGuide } from "../harness/guide-code.ts";
import { withLongTimeouts } from "../harness/tolerant-lab.ts";

const PROGRAM = join(import.meta.dirname, "../../packages/holdfast/bin/holdfast.js");
const STATUS = "holdfast status";

let lab: LabSession;

beforeAll(async () => {
  // `holdfast init` names the fleet after its folder.
  const folder = join(mkdtempSync(join(tmpdir(), "holdfast-guides-")), "shop");
  mkdirSync(folder);
  lab = await LabSession.create({ port: 18_071, file: join(folder, "holdfast.yaml") });
});
afterAll(async () => {
  await lab.dispose();
  rmSync(dirname(dirname(lab.file)), { recursive: true });
});

/** Each test depends on the previous one. Numbers, addresses and the order of lines aren't compared. */
describe("the commands in the guides print what the guides show", () => {
  it("Install holdfast on your clusters", async () => {
    await run("holdfast init");
    await follow("on-your-clusters.md", "Check the design");
    editFleet(withLongTimeouts);
    await lab.up("--empty");
    await follow("on-your-clusters.md", "Check the clusters", "Review the plan", "Deploy", "Check the status");
  });

  it("Take a site out for maintenance", async () => {
    await follow("maintenance.md", "Check that the other site is in sync", "Move the primary");
    editFleet((text) => text.replace(/policy: .*/, fromGuide("maintenance.md", /(policy: .*)/)));
    await follow("maintenance.md", "Send users to the other site");
    await lab.inflict("kill", "north");
    await follow("what-happens-when.md", "The standby's site is lost");
    await lab.repair();
    await follow("maintenance.md", "Bring it back");
  });

  it("Upgrade holdfast", async () => {
    await follow("upgrade.md", "Roll back an upgrade");
  });

  it("What happens when ...", async () => {
    await lab.untilWhole();
    await lab.json("switchover", "data", "--to", "north", "--file", lab.file);
    await lab.untilWhole();
    await lab.inflict("cut", "north", "south");
    await follow("what-happens-when.md", "The link between the sites is cut");
    await lab.repair();
    await lab.untilWhole();
    await lab.inflict("kill", "north");
    await follow("what-happens-when.md", "The primary's site is lost");
  });
});

/** Runs the first transcript of each section. A transcript without a prompt is output of `holdfast status`. */
async function follow(page: string, ...headings: readonly string[]): Promise<void> {
  for (const heading of headings) {
    const text = fromGuide(page, new RegExp(`^## (?:\\d\\. )?${heading}$.*?\`{3}console\n(.*?)\`{3}`, "ms"));
    const steps = text.startsWith("$ ") ? text.split(/^\$ /m).slice(1) : [`${STATUS}\n${text}`];
    for (const step of steps) {
      const [command = "", ...lines] = step.split("\n");
      const shown = expect.arrayContaining(comparable(lines.join("\n")).map(matcherOf)) as unknown;
      const printed = async () => comparable(await run(command));
      const message = `${page}: ${heading}: ${command}`;
      if (command === STATUS) await expect.poll(printed, { interval: 1_000, message }).toEqual(shown);
      else expect(await printed(), message).toEqual(shown);
    }
  }
}

/** Returns the lines without what differs between runs: numbers, addresses, ages, the user, and column widths. */
function comparable(text: string): string[] {
  return text
    .replace(/\d+ \w+ ago|\S+@\S+|requested by [^)]+/g, "_")
    .replace(/\d+(?:\.\d+)*/g, "_")
    .split("\n")
    .map((line) => line.trim().replace(/ +/g, " "))
    .filter((line) => line !== "");
}

function matcherOf(line: string): unknown {
  return line.endsWith("...") ? expect.stringContaining(line.slice(0, -3)) : line;
}

/** Runs a command line in the fleet's folder, and confirms its changes. Resolves with stdout and stderr. */
function run(command: string): Promise<string> {
  const confirmed = command.replace(/^holdfast (?:apply|rollback).*/, "$& --yes --soak 0s");
  const script = `exec "$@" ${confirmed.replace(/^holdfast /, "")} 2>&1`;
  const options = { cwd: dirname(lab.file), env: lab.environment };
  return new Promise((resolve) => {
    execFile("sh", ["-c", script, "sh", process.execPath, PROGRAM], options, (_, stdout) => resolve(stdout));
  });
}

function editFleet(change: (text: string) => string): void {
  writeFileSync(lab.file, change(readFileSync(lab.file, "utf8")));
}
