import { describe } from "vitest";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { testRule } from "../testing/test-rule.ts";
import { backupTaken } from "./backup-taken.ts";

const text = exampleText("ratings");
const BACKUPS = text.slice(text.indexOf("backups:\n"), text.indexOf("\n# Where this file"));
const found = ["warning backups[0].store"];

describe("backup-taken (R83, R97, R98)", () => {
  testRule(
    backupTaken,
    [
      {
        what: "says nothing of backups that are not planned: backup-elsewhere does",
        example: "ratings",
        edits: [[BACKUPS, "backups: []\n"]],
        findings: [],
      },
      {
        what: "warns of a target that holdfast doesn't write to",
        example: "ratings",
        edits: [
          [
            "targets: [portland, seattle]",
            "targets: [portland, seattle]\n    external: [{ name: files, kind: smb, url: smb://files.example/b }, { name: vault, kind: s3, url: https://s3.example/b }]",
          ],
        ],
        findings: ["warning backups[0].external[0].kind"],
      },
    ],
    // MongoDB's are taken by its operator.
    { "ratings-azure-stack-hub": found, "ratings-disconnected": found },
  );
});
