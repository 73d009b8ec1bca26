import { StoreReconciler } from "../../controller/index.ts";
import { evaluateRequest, failoverSettings } from "../../core/failover/index.ts";
import type { FailoverRules } from "../../core/failover/index.ts";
import type { OperatorRequest } from "../../core/stored-formats/index.ts";
import type { Fleet, PostgresqlStore, SiteName } from "../../core/spec/index.ts";
import type { SitePorts, SiteProgram } from "../../simulator/index.ts";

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
