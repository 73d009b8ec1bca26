import { join } from "node:path";
import { beforeEach, describe, expect, it, vi } from "vitest";
import type { StoreStatus } from "@holdfast/fleet/stored-formats";
import { capture, runCaptured } from "../../testing/run-captured.ts";
import { now, SimulatedPlaces } from "../../testing/simulated-places.ts";
import { readStatus } from "./index.ts";
import type { FleetSummary } from "./summary.ts";

const leads: Partial<StoreStatus> = {
  primary: "seattle",
  term: 5,
  phase: "serving",
  role: "primary",
  durability: "replicated",
  leaseMs: 742,
  syncStandbys: ["portland"],
  lag: { portland: 2048 },
  since: "2026-01-01T00:00:00.000Z",
  change: { kind: "begun", reason: "unchanged since the store was created", at: "2026-01-01T00:00:00.000Z" },
};
const follows: Partial<StoreStatus> = {
  primary: "seattle",
  term: 5,
  phase: "serving",
  syncStandbys: ["portland"],
  streaming: true,
  position: "0/9",
};
const reason = "seattle has not renewed its lease for 1000 ms";
const alone = "no standby is in sync: commits are on this site only";

let places: SimulatedPlaces;
beforeEach(async () => {
  places = new SimulatedPlaces();
  await places.prepare();
});

async function shown(format: "text" | "json" = "text"): Promise<string> {
  const { out } = await capture(async (terminal) => {
    terminal.out(await readStatus(places, format, terminal, () => now));
  });
  return out;
}

describe("holdfast status", () => {
  it("shows test restores, and since when an archive is behind, even if its program has stopped", async () => {
    const at = "2026-01-01T00:01:00.000Z";
    const archive = { target: "s3", archivedUntil: at, windows: [], backups: [] };
    await places.says("seattle", leads);
    await places.backsUp("seattle", {
      targets: [{ ...archive, problem: { message: "full", since: at } }],
      rehearsal: { state: "failed", at, target: "s3", message: "damaged" },
    });
    await places.backsUp("portland", { at, targets: [archive] });
    const text = (await shown()).replace(/\s+/g, " ");
    expect(text).toContain("seattle -> s3: BEHIND since 2026-01-01 00:01:00 UTC (240 s): full");
    expect(text).toContain("test restore at seattle: failed 2026-01-01 00:01:00 UTC: damaged");
    expect(text).toContain("portland -> s3: BEHIND since 2026-01-01 00:01:00 UTC (240 s): the backup pod has stopped");
  });

  it("shows a healthy fleet as in testdata", async () => {
    await places.says("seattle", leads);
    await places.says("portland", follows);
    await places.says("boise");
    await expect(await shown()).toMatchFileSnapshot("testdata/healthy.txt");
    await expect(await shown("json")).toMatchFileSnapshot("testdata/healthy.json");
  });

  it("shows a failover, a site that does not answer and one that is behind as in testdata", async () => {
    const change = { kind: "failover", from: "seattle", reason, at: "2026-01-01T00:04:57.000Z" } as const;
    const verdicts = { seattle: { state: "down", reason: "HTTP 503", since: "" } } as const;
    const answers = { "www.ratings.example": [] };
    await places.says("seattle", { ...leads, role: "fenced", reason: "the register cannot be read: no majority" });
    const moved = { primary: "portland", term: 6, change, syncStandbys: [], lag: {}, reason: alone } as const;
    const since = { durability: "local-only", aloneSince: "2026-01-01T00:04:57.000Z" } as const;
    await places.says("portland", { ...leads, ...moved, ...since }, { verdicts, answers });
    await places.says("boise");
    places.cluster("boise").reachable = false;
    await expect(await shown()).toMatchFileSnapshot("testdata/after-a-failover.txt");
  });

  it("shows an election and a lost primary's site as in testdata", async () => {
    await places.says("portland", { ...follows, role: "fenced", term: 6, phase: "electing", streaming: false });
    places.cluster("seattle").reachable = false;
    await expect(await shown()).toMatchFileSnapshot("testdata/electing.txt");
  });

  it("shows one primary when a lost site returns that hasn't reported since", async () => {
    await places.says("seattle", leads);
    const change = { kind: "failover", from: "seattle", reason, at: "2026-01-01T00:04:57.000Z" } as const;
    await places.says("portland", { ...leads, primary: "portland", term: 6, change });
    places.passes("seattle", 12_000);
    expect(await shown()).toMatch(/seattle +was primary in term 5, according to its last report 1\d s ago\n/);
    const { stores } = JSON.parse(await shown("json")) as FleetSummary;
    expect(stores[0]?.sites.map(({ site, role }) => [site, role])).toEqual([
      ["seattle", "unknown"],
      ["portland", "primary"],
    ]);
  });

  it("warns before a database's certificate expires", async () => {
    const expiringAt = (expiresAt: string, renewBy: string) => ({
      certificate: { id: "a", authorities: "b", expiresAt, renewBy },
    });
    await places.says("seattle", { ...leads, ...expiringAt("2026-02-01T00:00:00.000Z", "2026-01-10T00:00:00.000Z") });
    expect(await shown()).not.toContain("certificate");
    await places.says("seattle", { ...leads, ...expiringAt("2026-01-11T12:00:00.000Z", "2025-12-20T00:00:00.000Z") });
    expect(await shown()).toContain("its certificate expires in 10 days (`holdfast rotate` renews it");
  });

  it("names a voter that a site can't reach, with the reason", async () => {
    const since = "2026-01-01T00:00:00.000Z";
    const reason = "its certificate isn't valid for 10.20.0.11, only for 10.20.0.1";
    const voters = { boise: { reached: true, reason: "", since }, portland: { reached: false, reason, since } };
    await places.says("seattle", leads, { voters });
    expect(await shown()).toContain(`can't reach the voter at portland: ${reason} (since ${since})`);
    expect(await shown()).not.toContain("the voter at boise");
  });

  it("exits with 1 when a store doesn't accept writes", async () => {
    const exitCode = async () =>
      (await capture((terminal) => readStatus(places, "text", terminal, () => now))).exitCode;
    await places.says("seattle", leads);
    await places.says("portland", follows);
    expect(await exitCode()).toBe(0);
    await places.says("seattle", { ...leads, durability: "blocked" });
    expect(await exitCode()).toBe(1);
    await places.says("seattle", { ...leads, role: "fenced" });
    expect(await exitCode()).toBe(1);
    places.cluster("seattle").reachable = false;
    expect(await exitCode()).toBe(1);
  });

  it("doesn't take the last status for the truth when no controller runs any more, and exits with 1", async () => {
    await places.says("seattle", leads);
    await places.says("portland", follows);
    await places.says("boise");
    places.passes("seattle", 25_000);
    expect(await shown()).toContain("all 3 sites report");
    places.passes("seattle", 240_000);
    await expect(await shown()).toMatchFileSnapshot("testdata/one-silent-controller.txt");
    for (const site of ["portland", "boise"]) places.passes(site, 240_000);
    const { out, exitCode } = await capture(async (terminal) => {
      terminal.out(await readStatus(places, "text", terminal, () => now));
    });
    await expect(out).toMatchFileSnapshot("testdata/silent-controllers.txt");
    expect(exitCode).toBe(1);
  });

  it("ends with a problem when no site answers, and says why for each", async () => {
    places.cluster("portland").reachable = false;
    await expect(shown()).rejects.toThrow(
      "fleet-not-deployed: no site reports (seattle: no controller has written a status yet; portland: the simulated cluster cannot be reached; boise: no controller has written a status yet)",
    );
  });

  it("is found by the command line, and says how the clusters could be", async () => {
    const example = join(import.meta.dirname, "../../../../../examples/ratings/holdfast.yaml");
    try {
      vi.stubEnv("KUBECONFIG", "/nowhere/config");
      vi.stubEnv("HOLDFAST_LAB_DIR", "/nowhere/lab");
      const unknown = await runCaptured(["status", example]);
      expect([unknown.exitCode, unknown.err]).toEqual([
        2,
        expect.stringContaining('error[clusters-unknown]: found no clusters for the fleet "ratings"'),
      ]);
      const misspelt = await runCaptured(["status", example, "--context", "tacoma=east"]);
      expect(misspelt.err).toContain('error[site-unknown]: the fleet has no site "tacoma"');
      expect((await runCaptured(["status", example, "--context", "tacoma"])).err).toContain("Expected SITE=NAME");
    } finally {
      vi.unstubAllEnvs();
    }
  });
});
