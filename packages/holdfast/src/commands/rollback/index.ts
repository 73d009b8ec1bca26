import { InvalidArgumentError, Option } from "commander";
import { readRevisions, revisionBefore } from "@holdfast/deploy/rollout";
import type { TargetSite } from "@holdfast/deploy/rollout";
import { HoldfastError } from "@holdfast/fleet/base";
import type { Register } from "../command.ts";
import { namedFile } from "../../options/file-argument.ts";
import { addRollOutOptions, rollOut } from "../../deployment/roll-out.ts";
import type { RollOutOptions } from "../../deployment/roll-out.ts";
import { findDeploymentTargets } from "../../fleet/site-clusters.ts";
import { findTargets, planTargets } from "../../deployment/target-sites.ts";

export const register: Register = (command, terminal) => {
  addRollOutOptions(
    command.addOption(
      new Option(
        "--to <revision>",
        "revision to restore (default: the one before the last change of the fleet file); see `holdfast history`",
      ).argParser(parseNumber),
    ),
  ).action(async (argument: string | undefined, options: RollOutOptions & { readonly to?: number }) => {
    const found = await findDeploymentTargets(namedFile(argument, options), options.context);
    const { reachable, unreachable } = await findTargets(found, options.site);
    const { number, source, sites, newer } = await earlierSites(reachable, options.to);
    for (const site of newer) terminal.err(`${site} has no revision ${number} or earlier, so it isn't changed.\n`);
    const observed = await planTargets({ reachable: sites, unreachable });
    const note = `rollback to revision ${number}`;
    // Secrets aren't part of a revision.
    const prepare = (): Promise<void> => Promise.resolve();
    await rollOut({ found, observed, options, note, source, prepare }, terminal);
    if (options.format === "text")
      terminal.err(
        "The fleet file was not changed. Revert it, too; otherwise the next apply deploys the newer state again.\n",
      );
  });
};

/** Selects each site's newest revision up to that number. A rollout skips sites without differences, so their last revision may be older. */
async function earlierSites(
  sites: readonly TargetSite[],
  wanted: number | undefined,
): Promise<{
  readonly number: number;
  readonly source: string;
  readonly sites: readonly TargetSite[];
  readonly newer: readonly string[];
}> {
  const kept = await Promise.all(sites.map(async (site) => ({ site, revisions: await readRevisions(site.cluster) })));
  const known = kept.flatMap(({ revisions }) => revisions);
  const all = [...new Set(known.map((revision) => revision.number))].sort((a, b) => b - a);
  const number = wanted ?? revisionBefore(known)?.number;
  if (number === undefined || !all.includes(number)) {
    const message = number === undefined ? "there is no earlier revision" : `there is no revision ${number}`;
    const hint =
      all.length === 0
        ? "Nothing has been applied yet."
        : `Available revisions: ${all.join(", ")}. See \`holdfast history\`.`;
    throw new HoldfastError([{ code: "revision-unknown", message, hint }]);
  }
  const earlier = kept.flatMap(({ site, revisions }) => {
    const revision = revisions.find((each) => each.number <= number);
    return revision === undefined ? [] : [{ ...site, manifests: revision.manifests() }];
  });
  const newer = kept.filter(({ revisions }) => !revisions.some((each) => each.number <= number));
  const source = known.find((revision) => revision.number === number)?.source ?? String(number);
  return { number, source, sites: earlier, newer: newer.map(({ site }) => site.name) };
}

function parseNumber(text: string): number {
  const number = Number(text);
  if (Number.isInteger(number) && number > 0) return number;
  throw new InvalidArgumentError("Expected a revision number.");
}
