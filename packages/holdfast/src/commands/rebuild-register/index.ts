import { randomUUID } from "node:crypto";
import { rebuildRegister } from "@holdfast/controller";
import { failoverSettings, rebuiltLease } from "@holdfast/failover/lease";
import type { Lease } from "@holdfast/failover/lease";
import type { Fleet, PostgresqlStore, SiteName } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import type { PeerClusters } from "@holdfast/kubernetes";
import { ANSWER_MS, readSiteStatuses } from "../../fleet/read-site-statuses.ts";
import { addChangeOptions, recordedReason } from "../../primary-change/change-options.ts";
import type { ChangeOptions } from "../../primary-change/change-options.ts";
import type { Register } from "../command.ts";
import { namedFile } from "../../options/file-argument.ts";
import { printChange } from "../../primary-change/print-change.ts";
import { storeAt, untilWritable } from "../../primary-change/request-change.ts";
import type { ChangeReport } from "../../primary-change/request-change.ts";
import { findClusters } from "../../fleet/site-clusters.ts";
import type { FleetPlaces } from "../../fleet/site-clusters.ts";
import { summarize } from "../status/summary.ts";
import type { StoreAtSite } from "../status/summary.ts";

interface Options extends ChangeOptions {
  readonly acceptDataLoss?: boolean;
}

export const register: Register = (command, terminal) => {
  addChangeOptions(command)
    .option("--accept-data-loss", "lose all writes that this site doesn't have; the amount is unknown")
    .addHelpText(
      "after",
      "\nUse this command only if more than half of the store's voters lost their state, for example because their clusters were rebuilt or\nrestored from an old backup. Then no site can become primary. All voters must respond. `holdfast status` shows which site has the newest data.",
    )
    .action(async (name: string, argument: string | undefined, options: Options) => {
      const store = ({ stores }: Fleet) => storeAt(stores, name, options.to);
      const found = await findClusters(namedFile(argument, options), options.context, store);
      const report = await rebuild(found, store(found.fleet), options, (line) => {
        if (options.format === "text") terminal.err(`  ${line}\n`);
      });
      printChange(report, options.format, terminal);
    });
};

/** Runs the command and returns its report. */
export async function rebuild(
  { fleet, places }: FleetPlaces,
  store: PostgresqlStore,
  { to, reason, acceptDataLoss = false, timeout }: Pick<Options, "to" | "reason" | "acceptDataLoss" | "timeout">,
  logProgress: (line: string) => void,
): Promise<ChangeReport> {
  const common = {
    store: store.name,
    kind: "rebuild-register",
    to,
    request: randomUUID(),
    asked: "every voter",
  } as const;
  const refused = (message: string): ChangeReport => ({ ...common, state: "refused", message });
  const atSites =
    summarize(fleet, await readSiteStatuses(places)).stores.find((each) => each.name === store.name)?.sites ?? [];
  for (const site of atSites) logProgress(`${site.site}: ${describe(site)}`);
  if (!acceptDataLoss) {
    return refused(
      `acknowledged writes that ${to} doesn't have would be lost, and their number is unknown. Compare the positions above, then add --accept-data-loss`,
    );
  }
  const options = { proposer: `operator/${common.request}`, voters: places.map(({ name }) => name), store: store.name };
  const order = {
    to: to as SiteName,
    request: common.request,
    reason: `the register was rebuilt; ${recordedReason(reason)}`,
    at: new Date().toISOString(),
    terms: atSites.flatMap(({ term }) => (term === undefined ? [] : [term])),
  };
  const policy = failoverSettings(store, order.to);
  const outcome = await rebuildRegister<Lease>(
    options,
    peersOf(places),
    (newest) => rebuiltLease(newest, order, policy),
    AbortSignal.timeout(Math.min(timeout, places.length * ANSWER_MS)),
  );
  switch (outcome.kind) {
    case "intact":
      return refused(
        "a majority of the voters still have their state. Use `holdfast switchover`, or `holdfast failover --accept-data-loss`",
      );
    case "silent":
      return refused(
        `all voters must respond, but ${outcome.voter} doesn't: ${outcome.reason}. If it is lost permanently, remove it from the fleet file first`,
      );
    case "refused":
      return { ...common, state: "failed", message: `${outcome.reason} at ${outcome.voter}: run the command again` };
    case "rebuilt":
      break;
  }
  logProgress(`all voters have the register of term ${outcome.value.term}`);
  const run = { to, store: store.name, members: places, term: outcome.value.term };
  const tookMs = await untilWritable(run, performance.now(), timeout);
  if (tookMs === undefined) {
    return {
      ...common,
      state: "failed",
      message: `the register is rebuilt, but ${to} isn't primary yet: check \`holdfast status\``,
    };
  }
  return { ...common, state: "done", message: `${to} is primary: the register was rebuilt`, tookMs };
}

function describe({ role, position, term, reason }: StoreAtSite): string {
  const what = [
    role,
    ...(position === undefined ? [] : [`at ${position}`]),
    ...(term === undefined ? [] : [`term ${term}`]),
  ];
  return `${what.join(", ")}${reason === "" ? "" : `; ${reason}`}`;
}

function peersOf(places: FleetPlaces["places"]): PeerClusters {
  return {
    connect: (voter) => {
      const place = places.find(({ name }) => name === voter);
      if (!place) throw new HoldfastError([{ code: "site-unknown", message: `the fleet has no site "${voter}"` }]);
      return place.connect();
    },
  };
}
