import { expect, it } from "vitest";
import type { BackupStatus } from "@holdfast/postgres-agent/backup-contract";
import type { Place } from "../fleet/site-clusters.ts";
import { formatBackups, summarizeBackups } from "./backup-report.ts";

const place = (name: string) => ({ name }) as Place;

it("shows from when to when a store can be restored, and since when an archive is behind", () => {
  const status: BackupStatus = {
    site: "seattle",
    at: "2026-12-18T12:00:00Z",
    targets: [
      {
        target: "portland",
        archivedUntil: "2026-12-18T11:59:00Z",
        problem: { message: "the backup volume at portland has no space left", since: "2026-12-18T11:59:05Z" },
        windows: [
          { from: "2026-12-16T02:00:30Z", to: "2026-12-17T01:00:00Z" },
          { from: "2026-12-17T02:00:30Z", to: "2026-12-18T11:59:00Z" },
        ],
        backups: [
          { id: "1", site: "seattle", endedAt: "2026-12-17T02:00:30Z", databaseBytes: 2.5e9, storedBytes: 6e8 },
        ],
      },
      { target: "vault", relieved: true, windows: [], backups: [] },
    ],
    rehearsal: { state: "failed", at: "2026-12-14T06:00:00Z", target: "seattle", message: "a part was changed" },
  };
  const sites = [
    { place: place("seattle"), status },
    { place: place("portland"), lost: { site: "portland", state: "unreachable", reason: "no answer" } as never },
  ];
  expect(formatBackups([{ store: "db", sites }], new Date("2026-12-18T12:00:00Z"))).toBe(`db
  seattle -> portland: 1 backup, latest 2026-12-17 02:00:30 UTC (600.0 MB for 2.5 GB)
    can restore any time from 2026-12-16 02:00:30 UTC to 2026-12-17 01:00:00 UTC
    can restore any time from 2026-12-17 02:00:30 UTC to 2026-12-18 11:59:00 UTC
    BEHIND since 2026-12-18 11:59:00 UTC (60 s): the backup volume at portland has no space left
  seattle -> vault: handled by the primary's site
  test restore at seattle: failed 2026-12-14 06:00:00 UTC: a part was changed
  portland: no report (no answer)
`);
});

it("reports a target that a standby leaves to the primary, if the primary's site doesn't archive to it", () => {
  const at = "2026-12-18T12:00:00Z";
  const archive = { target: "vault", windows: [], backups: [] };
  const standby = {
    place: place("portland"),
    status: { site: "portland", at, targets: [{ ...archive, relieved: true as const }] },
  };
  const primary = { place: place("seattle"), status: { site: "seattle", at, targets: [archive] } };
  expect(summarizeBackups([{ store: "db", sites: [primary, standby] }], new Date(at))).toMatchObject([
    { healthy: true },
  ]);
  expect(summarizeBackups([{ store: "db", sites: [standby] }], new Date(at))).toMatchObject([
    { healthy: false, text: "portland -> vault: BEHIND: no site reports that it archives to this target" },
  ]);
});

it.each([
  [3, "compared all row counts"],
  [1, "compared 1 of 3 row counts, because the backup recorded no others"],
  [0, "skipped comparing row counts, because the backup recorded none"],
])("says what a test restore skipped if it compared %i of 3 tables", (comparedTables, expected) => {
  const at = "2026-12-18T12:00:00Z";
  const rehearsal = { state: "passed", at, target: "vault", rows: 9, tables: 3, comparedTables, tookMs: 1500 } as const;
  const sites = [{ place: place("seattle"), status: { site: "seattle", at, targets: [], rehearsal } }];
  expect(formatBackups([{ store: "db", sites }], new Date(at))).toContain(
    `read 9 rows of 3 tables in 2 s; ${expected}\n`,
  );
});
