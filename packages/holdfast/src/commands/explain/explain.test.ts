import { describe, expect, it } from "vitest";
import { clusterChecks } from "@holdfast/check/cluster-checks";
import { designRules, suppressionRules } from "@holdfast/check/design-rules";
import { problemCodes } from "@holdfast/fleet/base";
import { runCaptured } from "../../testing/run-captured.ts";

describe("holdfast explain", () => {
  it("says of a rule what it asks, why, how to put it right, and which requirement it is (R99)", async () => {
    const { exitCode, out, err } = await runCaptured(["explain", "backup-elsewhere"]);
    expect([exitCode, err]).toEqual([0, ""]);
    expect(out).toBe(`error[backup-elsewhere] (default severity; it can differ per finding)
Every store has backups, and none is kept at the site where it was taken.

Why
  A backup at the same site is lost together with the data. A replica isn't a backup, because it
  also copies accidental deletions.

Wrong
  targets: [portland]

Right
  targets: [portland, seattle]

Pattern
  R83  Application data has a backup and disaster-recovery strategy
  R97  Data loss is minimised by database-specific availability and backup techniques (MySQL,
  MongoDB, MSSQL, others)
  R98  Use the database's own backup solution, or one that officially supports its backup and
  restore
  R99  Never store backup data on the Hub that holds the application data

To suppress it temporarily
  checks:
    suppress:
      - { rule: backup-elsewhere, reason: why this is acceptable, until: 2027-12-31 }
`);
  });

  it("says of a problem code what it means and what to do", async () => {
    const { exitCode, out } = await runCaptured(["explain", "unknown-key"]);
    expect([exitCode, out]).toEqual([
      0,
      "error[unknown-key] The fleet file format has no such key.\n\nHow to fix it\n  Use the suggested key. docs/reference/fleet-file.md lists all keys.\n",
    ]);
  });

  it.each([...designRules, ...suppressionRules].map((rule) => rule.id))(
    "explains %s, with every requirement's text",
    async (id) => {
      const { out } = await runCaptured(["explain", id, "--format", "json"]);
      const topic = JSON.parse(out) as { id: string; requirements: { text: string }[] };
      expect(topic.id).toBe(id);
      for (const { text } of topic.requirements) expect(text.length).toBeGreaterThan(10);
    },
  );

  it("lists every rule and code without an argument, in text and JSON", async () => {
    const judging = [...designRules, ...suppressionRules, ...clusterChecks].map(({ id }) => id);
    const ids = [...judging, ...Object.keys(problemCodes)];
    const { out } = await runCaptured(["explain"]);
    for (const id of ids) expect(out).toMatch(new RegExp(`^  ${id} +(?:error|warning|advice) +\\S`, "m"));
    const listed = JSON.parse((await runCaptured(["explain", "--format=json"])).out) as { id: string }[];
    expect(listed.map((topic) => topic.id)).toEqual(ids);
  });

  it("shows a requirement with the rules that check it", async () => {
    const { exitCode, out } = await runCaptured(["explain", "R15"]);
    expect(exitCode).toBe(0);
    expect(out).toMatch(/^requirement R15\nFor HA .*\n\nRules that check it\n/);
    expect(out).toContain("\n  single-point-of-failure: No single failure");
    expect((await runCaptured(["explain", "r2"])).out).toMatch(/No rule checks this.*docs\/pattern\.md#r2\n$/s);
    expect((await runCaptured(["explain", "R999"])).exitCode).toBe(2);
  });

  it("suggests the rule that was meant", async () => {
    const { exitCode, err, out } = await runCaptured(["explain", "backup-elsewere"]);
    expect([exitCode, out]).toEqual([2, ""]);
    expect(err).toContain('there is no rule, error code or requirement "backup-elsewere"');
    expect(err).toContain('Did you mean "backup-elsewhere"?');
  });
});
