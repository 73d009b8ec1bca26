import { StoreReconciler } from "@holdfast/controller";
import { evaluateRequest, failoverSettings } from "@holdfast/failover/lease";
import type { FailoverRules } from "@holdfast/failover/lease";
import type { Fleet, PostgresqlStore, SiteName } from "@holdfast/fleet";
import type { OperatorRequest } from "@holdfast/fleet/stored-formats";
import type { SitePorts, SiteProgram } from "./site-under-test.ts";

/** The production store reconciler, as started by the simulator. Evaluates operators' requests as in production, but tries them only once. */
export function startStoreReconciler(
  fleet: Fleet,
  store: PostgresqlStore,
  site: SiteName,
  ports: SitePorts,
  { rules, consider = evaluateRequest }: { rules?: FailoverRules; consider?: typeof evaluateRequest } = {},
): SiteProgram {
  const keeper = new StoreReconciler(fleet, store, site, ports, undefined, rules);
  const settings = failoverSettings(store, site);
  return {
    run: (signal) => keeper.run(signal),
    operate: (request: OperatorRequest) => {
      const step = consider(request, keeper.requestContext, settings, fleet.objectives, ports.clock.wallTime());
      ports.log.info(`requested a ${request.kind}`, { answer: "message" in step ? step.message : step.kind });
      if (step.kind === "try") void keeper.change(step.transition, new AbortController().signal);
    },
  };
}
