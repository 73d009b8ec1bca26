import type { Fleet, Member } from "@holdfast/fleet";
import { MANAGED_BY, MANAGED_BY_LABEL } from "@holdfast/fleet/cluster-objects";
import { operatedStoresAt } from "../../operators/index.ts";
import type { OperatedStore } from "../../operators/index.ts";
import { shellScript } from "../../syntax/index.ts";
import { deployOrder } from "./deploy-order.ts";
import { siteValues } from "./site-values.ts";
import databases from "./databases.sh" with { type: "text" };
import kubeconfig from "./kubeconfig.sh" with { type: "text" };
import operated from "./operated.sh" with { type: "text" };

/**
 * The fleet file doesn't say whether an operator runs a store: both variants are rendered, and a variable of the pipeline selects one. Every script
 * that could start a second manager for the same store checks it.
 */
export const OPERATED_STORES = "HOLDFAST_OPERATED_STORES";

/** Defines `operated STORE`. Unknown names are errors, because they would deploy holdfast's own servers. */
export function operatedStores({ stores }: Fleet): string {
  return shellScript(operated, { FLEET_STORES: stores.map(({ name }) => name) });
}

/** True if a new store can't start in the order of the sites, because it needs a later one. */
export function dependsOnLaterSite(fleet: Fleet, { site, after }: OperatedStore): boolean {
  const order = deployOrder(fleet).map(({ name }) => name);
  return after.some((other) => order.indexOf(other) > order.indexOf(site));
}

/** Deploys the stores of the family `databases` as the administrator, because a test restore includes a role, and the deployer can't read Secrets. */
export function databasesScript(fleet: Fleet, member: Member): string | undefined {
  const stores = operatedStoresAt(fleet, member);
  if (stores.length === 0) return undefined;
  const values = {
    ...siteValues(fleet, member.name),
    NAMESPACE: fleet.application.namespace,
    OWN_SELECTOR: `${MANAGED_BY_LABEL}=${MANAGED_BY}`,
    STORES: stores.map(({ store }) => store.name),
    RESOURCES: stores.map(({ resource }) => resource),
    DEFINITIONS: stores.map(({ definitions }) => definitions.join(" ")),
    CERTIFICATES: stores.map(({ certificates }) =>
      certificates.map((name) => `certificates.cert-manager.io/${name}`).join(" "),
    ),
    FIRST_SITES: stores.map(({ begins }) => begins),
    RECOVERY_HINTS: stores.map(movedTo),
    WAITS_FOR: stores.map((each) => (dependsOnLaterSite(fleet, each) ? each.after.join(", ") : "")),
    LEADER_FIELDS: stores.map(({ leader }) => leader?.field ?? ""),
    LEADER_DEFAULTS: stores.map(({ store }) => (store.engine === "mongodb" ? "false" : "")),
    LEADERS: stores.map(({ leader }) => leader?.value ?? ""),
    READY_CONDITIONS: stores.map(({ ready }) => ready),
    POD_SELECTORS: stores.map(({ pods }) => pods?.selector ?? ""),
    POD_COUNTS: stores.map(({ pods }) => String(pods?.count ?? "")),
    check_secrets: stores.flatMap(({ store, secrets }) =>
      secrets.map(({ name, keys }) => ["holds", store.name, name, ...keys]),
    ),
  };
  return shellScript(databases, values, { kubeconfig, operated: operatedStores(fleet) });
}

/** Describes the fleet file change that lets a lost site rejoin as a standby. */
function movedTo({ store }: OperatedStore): string {
  return store.engine === "postgresql"
    ? "change the fleet file so that a site that still has the data is first in sites"
    : "change the fleet file so that a member at a site that still has the data has the highest priority";
}
