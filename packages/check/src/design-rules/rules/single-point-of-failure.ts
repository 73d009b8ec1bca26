import type { Capability, FaultComponent } from "../../fault-analysis/index.ts";
import type { DesignRule, Severity, Violation } from "../rule.ts";

/**
 * Reports one finding per component. If a building, its Hub and parts of the Hub all lack a spare, only the building is reported: replacing the
 * others wouldn't help.
 */
export const singlePointOfFailure: DesignRule = {
  id: "single-point-of-failure",
  severity: "error",
  requirements: ["R15", "R18", "R102", "R104"],
  asks: "No single failure prevents reads, writes, failover or deployments.",
  why: "If a component without a spare fails, users wait until it is repaired.",
  example: { broken: "dataCentre: seattle-1", fixed: "dataCentre: portland-1" },
  *check({ sites, links, witness }, { faults }) {
    if (sites.length < 2) return; // several-sites reports this case.
    const { components, capabilities, writesByHand, recovery } = faults();
    const byHand = new Set(writesByHand);
    // The objectives allow manual action, so the dependency on an operator is accepted.
    const isPromised = recovery.every(({ needs, rto }) => needs !== "operator" || rto.met === true);
    const byId = new Map(components.map((component) => [component.id, component]));
    const toWitness = new Set(
      links.flatMap(({ between }, index) => (between.some((name) => name === witness?.name) ? [`links.${index}`] : [])),
    );
    const stops = new Map<FaultComponent, Capability[]>();
    for (const { capability, cutSets } of capabilities) {
      for (const [id, ...others] of cutSets) {
        const component = byId.get(id ?? "");
        if (component === undefined || others.length > 0) continue;
        if (capability !== "fail-over" || (isBesideSites(component) && !toWitness.has(component.path.join(".")))) {
          stops.set(component, [...(stops.get(component) ?? []), capability]);
        }
      }
    }
    const stoppedBy = (id: string | undefined) => stops.get(byId.get(id ?? "") ?? NO_COMPONENT) ?? [];
    for (const [component, stopped] of stops) {
      const outer = ancestorsOf(component, byId).flatMap((id) => stoppedBy(id));
      if (stopped.every((capability) => outer.includes(capability))) continue;
      yield violation(component, stopped, byHand.has(component.id) ? { isPromised } : undefined);
    }
  },
};

const NO_COMPONENT = {} as FaultComponent;

/**
 * A failover between two sites needs the whole other site, the witness and the link to the witness. That is by design,
 * so they aren't reported. Components between the sites or shared by them are.
 */
function isBesideSites({ kind, site }: FaultComponent): boolean {
  return site === undefined && kind !== "data-centre" && kind !== "cloud-region" && kind !== "hub";
}

function ancestorsOf({ within }: FaultComponent, byId: ReadonlyMap<string, FaultComponent>): string[] {
  const outer = within === undefined ? undefined : byId.get(within);
  return outer === undefined ? [] : [outer.id, ...ancestorsOf(outer, byId)];
}

/** Writes continue without the component after manual action. */
interface ByHand {
  readonly isPromised: boolean;
}

function violation(component: FaultComponent, stopped: readonly Capability[], byHand: ByHand | undefined): Violation {
  const until = byHand === undefined ? "" : " until an operator removes the votes of the lost members";
  const words = stopped.map((capability) => `${WORDS[capability]}${capability === "serve-writes" ? until : ""}`);
  return {
    path: component.path,
    severity: severityOf(component, stopped, byHand),
    message: `if ${component.label} fails, ${list(words)}`,
    hint: byHand === undefined ? hintFor(component) : BY_HAND_HINT,
  };
}

function severityOf(
  { kind, distributed }: FaultComponent,
  stopped: readonly Capability[],
  byHand: ByHand | undefined,
): Severity {
  // The provider runs several instances and publishes an availability for the whole service. A link can't have a spare in a fleet file.
  if (distributed) return "advice";
  if (stopped.includes("serve-reads")) return "error";
  if (stopped.includes("serve-writes")) return byHand?.isPromised === true ? "warning" : "error";
  return stopped.includes("fail-over") && kind !== "link" ? "warning" : "advice";
}

const BY_HAND_HINT =
  "Add members with data at a third site. Otherwise set an `objectives.rto` that leaves time for manual recovery, and practise it: see majority-writes.";

const WORDS: Readonly<Record<Capability, string>> = {
  "serve-reads": "users can't read",
  "serve-writes": "users can't write",
  "fail-over": "no other site can take over",
  deploy: "nothing can be deployed",
  restore: "nothing can be restored",
};

function hintFor({ kind, distributed, figures }: FaultComponent): string {
  const share = (figures.unavailability * 100).toFixed(3).replace(/\.?0+$/, "");
  if (distributed)
    return `Its provider runs several instances. The prediction assumes that it is unavailable ${share} % of the time (${figures.source}).`;
  switch (kind) {
    case "data-centre":
    case "cloud-region":
    case "hub":
    case "site":
      return "Spread the sites, the witness and each store's members so that the fleet survives the loss of any one location.";
    case "link":
    case "vpn-gateway":
      return "Without this link, the standby falls behind. Monitor the link and repair it quickly, or add a third site with the data.";
    case "registry":
      return "Running pods aren't affected, but new ones can't pull images. Mirror the images at each site, or accept that pods can't be rescheduled during the outage.";
    case "identity-provider":
      return "Existing sessions continue for a while. Keep emergency credentials that don't depend on it.";
    case "secrets-store":
    case "pipeline-service":
    case "repository":
    case "agent-pool":
    case "certificate-issuer":
      return "Be ready to deploy without it: keep a copy of the repository and the rendered files, and decide who may run their scripts manually (pipelines/<site>/).";
    case "backup-target":
      return "Add a second target.";
    default:
      return "Add a second one at another site.";
  }
}

/** `a`, `a and b`, `a, b and c` */
function list(words: readonly string[]): string {
  return words.length < 2 ? words.join("") : `${words.slice(0, -1).join(", ")} and ${String(words.at(-1))}`;
}
