import { setTimeout as sleep } from "node:timers/promises";
import { SeededRandom } from "@holdfast/simulator";
import { faults, scaleControllers } from "../faults.ts";
import type { Fault, FaultSetting } from "../faults.ts";
import type { LabSession } from "../lab-session.ts";
import { Application } from "./application.ts";
import type { ApplicationReport } from "./application.ts";
import type { Round } from "./summary.ts";

const WHOLE_WITHIN_MS = 180_000;

/** Injects the faults in `first`, and random ones for the remaining time. */
export async function torture(
  lab: LabSession,
  seed: string,
  lastsMs: number,
  { first = [], onRound }: { readonly first?: readonly Fault[]; readonly onRound?: (round: Round) => void },
): Promise<ApplicationReport> {
  const random = new SeededRandom(seed);
  const application = await Application.start(await lab.untilWhole(WHOLE_WITHIN_MS), random.split("application"));
  const possible = faults.filter(({ unavailable, prepare }) => unavailable === undefined && prepare === undefined);
  const endsAt = performance.now() + lastsMs;
  try {
    for (let round = 0; round < first.length || performance.now() < endsAt; round += 1) {
      // As in production. A lab starts with one, and some faults return to that.
      for (const { name, role } of (await lab.status()).sites)
        if (role === "site") await scaleControllers(lab, name, 2);
      await lab.untilWhole(WHOLE_WITHIN_MS);
      await sleep(random.between(500, 3000));
      const picked = random.chance(0.3) ? [random.pick(possible), random.pick(possible)] : [random.pick(possible)];
      const chosen = round < first.length ? first.slice(round, round + 1) : [...new Set(picked)];
      const from = performance.now();
      const name = (await inflictAll(lab, chosen, random)).join(" + ");
      // Until writes work again, the status may still be from before the fault.
      await application.untilWorking();
      await lab.untilWhole(WHOLE_WITHIN_MS);
      await application.untilWorking();
      onRound?.({ name, gapsMs: application.longestGapsMs(from), wholeAfterMs: Math.round(performance.now() - from) });
    }
    return await application.report();
  } finally {
    await application.close();
  }
}

/** Staggers the faults, so that the second may occur during recovery from the first. Returns their names, with failed ones marked as incomplete. */
async function inflictAll(lab: LabSession, chosen: readonly Fault[], random: SeededRandom): Promise<string[]> {
  const { stores, sites } = await lab.status();
  const primary = stores[0]?.primary ?? "";
  const setting: FaultSetting = {
    lab,
    primary,
    standby: sites.find(({ role, name }) => role === "site" && name !== primary)?.name ?? "",
    witness: sites.find(({ role }) => role === "witness")?.name ?? "",
  };
  const pauses = chosen.map((_, index) => (index === 0 ? 0 : random.between(0, 6000)));
  const outcomes = await Promise.allSettled(
    chosen.map(async (fault, index) => {
      await sleep(pauses[index]);
      await fault.inflict(setting);
      return fault.name;
    }),
  );
  // Overlapping faults can block each other's cleanup.
  await lab.repair();
  const failure = outcomes.find((outcome) => outcome.status === "rejected");
  if (failure !== undefined && chosen.length === 1) throw failure.reason;
  return outcomes.map((outcome, index) =>
    outcome.status === "fulfilled" ? outcome.value : `(${chosen[index]?.name}: incomplete)`,
  );
}
