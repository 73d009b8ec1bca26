import { InvalidArgumentError, Option } from "commander";
import type { Command } from "commander";
import { applyFleet, isUpToDate, sourceFor } from "@holdfast/deploy/rollout";
import type { SiteResult } from "@holdfast/deploy/rollout";
import { formatDuration, parseDurationMs } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import { realClock } from "@holdfast/fleet/system";
import { confirm } from "../terminal/confirm.ts";
import { interruptible } from "../terminal/interruptible.ts";
import { formatPlan, planReport } from "./plan-report.ts";
import type { FleetPlaces } from "../fleet/site-clusters.ts";
import { addTargetOptions, revisionsElsewhere } from "./target-sites.ts";
import type { ObservedFleet, TargetOptions } from "./target-sites.ts";
import type { Terminal } from "../terminal/terminal.ts";
import { commandOwner } from "../options/user-name.ts";

/** Options that `apply` and `rollback` share. */
export interface RollOutOptions extends TargetOptions {
  readonly yes?: boolean;
  readonly soak: number;
  readonly timeout: number;
  readonly wait: boolean;
}

const SOAK_MS = 10_000;
const TIMEOUT_MS = 300_000;

export function addRollOutOptions(command: Command): Command {
  return addTargetOptions(command)
    .option("-y, --yes", "don't ask for confirmation")
    .addOption(
      durationOption("--soak <duration>", "how long a site must stay healthy before the next one is changed", SOAK_MS),
    )
    .addOption(durationOption("--timeout <duration>", "how long a site may take to become healthy", TIMEOUT_MS))
    .option("--no-wait", "don't wait until sites are healthy; the next run does, and records the revision")
    .addHelpText(
      "after",
      "\nExit code: 0 all sites are up to date and healthy, 1 a site was unreachable or unhealthy, or you did not confirm, 2 error.",
    );
}

function durationOption(flags: string, text: string, fallback: number): Option {
  const parse = (value: string): number => {
    const ms = parseDurationMs(value);
    if (ms === undefined) throw new InvalidArgumentError("Expected a duration, for example 30s.");
    return ms;
  };
  return new Option(flags, text).argParser(parse).default(fallback, formatDuration(fallback));
}

interface RollOut {
  readonly found: FleetPlaces;
  readonly observed: ObservedFleet;
  readonly options: RollOutOptions;
  /** Recorded with the revision. */
  readonly note?: string;
  /** For a rollback: the revision that is restored. */
  readonly source?: string;
  readonly prepare: (signal: AbortSignal) => Promise<void>;
}

/** Shows the plan, asks for confirmation, applies it site by site, and prints the results. Returns true if every site is up to date and healthy. */
export async function rollOut(
  { found, observed, options, note, source, prepare }: RollOut,
  terminal: Terminal,
): Promise<boolean> {
  const { format, yes = false, soak, timeout, wait } = options;
  const isText = format === "text";
  const fleet = found.fleet.name;
  const report = planReport(fleet, observed);
  if (isText) terminal.out(formatPlan(report, { details: false, outColors: terminal.outColors }));
  const isPending = observed.plans.some((plan) => !isUpToDate(plan));
  requireAccepted(observed);
  if (isPending && !yes && !(await confirm("\nApply these changes? Type yes: ", "yes", terminal))) {
    terminal.err("Nothing was changed.\n");
    terminal.exitWith(1);
    return false;
  }
  const elsewhere = await revisionsElsewhere(found, options.site);
  const kept = [...elsewhere, ...observed.plans.flatMap(({ revisions }) => revisions)];
  const results = await interruptible("interrupted before everything was applied", (signal) =>
    applyFleet(observed.plans, {
      clock: realClock,
      signal,
      by: commandOwner(),
      ...(note !== undefined && { note }),
      source: source ?? sourceFor(found, kept),
      ...(observed.migrations && { migrations: observed.migrations }),
      newestElsewhere: Math.max(0, ...elsewhere.map(({ number }) => number)),
      soakMs: soak,
      timeoutMs: timeout,
      wait,
      prepare,
      logProgress: (site, text) => {
        if (isText) terminal.err(`  ${site}: ${text}\n`);
      },
    }),
  );
  const lost = observed.unreachable.map(({ site, state, reason }): SiteResult => ({
    site,
    outcome: { kind: state === "unreachable" ? state : "skipped", reason },
  }));
  const all = [...results, ...lost];
  if (!isText) terminal.out(`${JSON.stringify({ fleet, sites: all }, undefined, 2)}\n`);
  else if (isPending || lost.length > 0)
    terminal.out(`\n${all.map((result) => describeResult(result, terminal)).join("\n")}\n`);
  terminal.exitWith(all.every(({ outcome }) => ["applied", "written", "unchanged"].includes(outcome.kind)) ? 0 : 1);
  return all.every(({ outcome }) => ["applied", "unchanged"].includes(outcome.kind));
}

/** Refuse a rollout that can't complete. */
function requireAccepted({ plans }: ObservedFleet): void {
  const refused = plans.flatMap(({ site, changes }) =>
    changes
      .filter(({ action }) => action === "refused")
      .map(({ reference: { kind, name }, reason = "" }) => ({
        code: "change-refused" as const,
        message: `${site.name}: ${kind} ${name}: ${reason}`,
      })),
  );
  const [first, ...rest] = refused;
  if (first !== undefined) throw new HoldfastError([first, ...rest]);
}

function describeResult({ site, outcome }: SiteResult, { outColors: c }: Terminal): string {
  const name = c.bold(site);
  switch (outcome.kind) {
    case "unchanged":
      return `${c.green("✓")} ${name}  up to date`;
    case "written":
      return `${c.green("✓")} ${name}  applied, without a health check`;
    case "applied":
      return `${c.green("✓")} ${name}  healthy, revision ${outcome.revision}`;
    case "skipped":
      return `${c.yellow("–")} ${name}  skipped: ${outcome.reason}`;
    case "unhealthy":
      return `${c.red("✗")} ${name}  up to date, but not healthy: ${outcome.reason}`;
    case "unreachable":
      return `${c.yellow("–")} ${name}  unreachable: ${outcome.reason}. Run apply again when it is back`;
    case "failed":
      return outcome.rolledBackTo === undefined
        ? `${c.red("✗")} ${name}  did not become healthy, and was not rolled back: ${outcome.rollbackProblem ?? ""}`
        : `${c.red("✗")} ${name}  did not become healthy; rolled back to revision ${outcome.rolledBackTo}`;
  }
}
