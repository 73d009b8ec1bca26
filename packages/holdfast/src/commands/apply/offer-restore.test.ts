import { expect, it } from "vitest";
import type { ObservedFleet } from "../../deployment/target-sites.ts";
import { capture } from "../../testing/run-captured.ts";
import { now, SimulatedPlaces } from "../../testing/simulated-places.ts";
import { offerRestore } from "./offer-restore.ts";

const earlier = ["1", "2"].map((day) => ({ archive: `of-day-${day}`, from: "", to: `2025-12-0${day}T00:00:00Z` }));
const old = { id: "", site: "", endedAt: "2025-12-30T00:00:00Z", databaseBytes: 0, storedBytes: 0 };

it.each([
  ["offers the newest backup to a rebuilt store", 2, { earlier }, /--in-place --archive of-day-2\n$/],
  ["offers nothing to a new store", 2, { earlier: [] }, /^$/],
  ["offers nothing if one site was rebuilt", 1, { earlier }, /^$/],
  ["offers nothing if the store found its old volumes", 2, { earlier, backups: [old] }, /^$/],
  [
    "says that it couldn't read a target",
    2,
    { problem: { message: "denied", since: "" } },
    /Couldn't check.*seattle -> s3: denied/,
  ],
])("apply %s", async (_, sites, archive, expected) => {
  const places = new SimulatedPlaces();
  for (const site of ["seattle", "portland"])
    await places.backsUp(site, { targets: [{ target: "s3", windows: [], backups: [], ...archive }] });
  const changes = [{ action: "create", reference: { kind: "StatefulSet", name: "ratings-db" } }];
  const plans = Array(sites).fill({ changes }) as ObservedFleet["plans"];
  const { err } = await capture((terminal) =>
    offerRestore(places, { plans }, { began: now, mayAsk: false, timeoutMs: 0 }, terminal),
  );
  expect(err).toMatch(expected);
});
