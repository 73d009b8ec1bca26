import { readRevisions } from "@holdfast/deploy/rollout";
import type { Revision } from "@holdfast/fleet/stored-formats";
import type { Register } from "../command.ts";
import { namedFile } from "../../options/file-argument.ts";
import { findDeploymentTargets } from "../../fleet/site-clusters.ts";
import { addTargetOptions, findTargets } from "../../deployment/target-sites.ts";
import type { TargetOptions } from "../../deployment/target-sites.ts";

interface FleetRevision extends Omit<Revision, "digest"> {
  /** Sites where the revision was applied. The others had no differences. */
  readonly sites: readonly string[];
}

export const register: Register = (command, terminal) => {
  addTargetOptions(command)
    .addHelpText("after", "\nEach site keeps its last 10 revisions. To go back to one: holdfast rollback --to N")
    .action(async (argument: string | undefined, options: TargetOptions) => {
      const found = await findDeploymentTargets(namedFile(argument, options), options.context);
      const { reachable, unreachable } = await findTargets(found, options.site);
      const kept = await Promise.all(
        reachable.map(async ({ name, cluster }) => ({ name, revisions: await readRevisions(cluster) })),
      );
      const revisions = merge(kept);
      if (options.format === "json") {
        terminal.out(`${JSON.stringify({ fleet: found.fleet.name, revisions, unreachable }, undefined, 2)}\n`);
        return;
      }
      const lines = revisions.map(({ number, at, by, note, sites }) => {
        const when = at.replace("T", " ").slice(0, 16);
        return `${String(number).padStart(4)}  ${when}  ${by}  ${sites.join(", ")}${note === undefined ? "" : `  (${note})`}`;
      });
      terminal.out(`${lines.join("\n") || "No revisions yet: nothing was applied, or no site became healthy."}\n`);
      for (const { site, state, reason } of unreachable) terminal.err(`${site} is ${state}: ${reason}\n`);
    });
};

/** Merges the sites' revisions, newest first. */
function merge(
  kept: readonly { readonly name: string; readonly revisions: readonly Revision[] }[],
): readonly FleetRevision[] {
  const numbers = new Set(kept.flatMap(({ revisions }) => revisions.map(({ number }) => number)));
  return [...numbers]
    .sort((a, b) => b - a)
    .flatMap((number) => {
      const sites = kept.filter(({ revisions }) => revisions.some((each) => each.number === number));
      const revision = sites[0]?.revisions.find((each) => each.number === number);
      if (revision === undefined) return [];
      const { at, by, version, note } = revision;
      return [{ number, at, by, version, ...(note !== undefined && { note }), sites: sites.map(({ name }) => name) }];
    });
}
