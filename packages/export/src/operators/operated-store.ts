import { operatedStores } from "@holdfast/deploy/add-ons";
import type { Fleet, Member, MongodbStore, PostgresqlStore, SiteName, Store } from "@holdfast/fleet";
import { backupStores } from "./backup-stores.ts";
import { mainSite, placedMembers } from "./percona-members.ts";
import { storeSecretsAt } from "./store-secrets.ts";
import type { StoreSecret } from "./store-secrets.ts";

/** Requirements for applying a store's folder at one site, and how to check that it is ready. */
export interface OperatedStore {
  readonly store: Store;
  readonly site: SiteName;
  /** Name of the custom resource for kubectl. */
  readonly resource: string;
  /** Names of the required CustomResourceDefinitions, starting with that of the resource itself. */
  readonly definitions: readonly string[];
  readonly secrets: readonly StoreSecret[];
  /** Certificates created by cert-manager, without which no server starts. */
  readonly certificates: readonly string[];
  /** Site where a new, empty store starts. */
  readonly begins: SiteName;
  /** Sites whose servers must run before a new store becomes ready. */
  readonly after: readonly SiteName[];
  /** Field of the resource that moves the primary, and its value in the rendered file. */
  readonly leader?: { readonly field: string; readonly value: string };
  /** Readiness condition for `kubectl wait --for`. */
  readonly ready: string;
  /** Number and selector of the pods. Before the set is configured, its members can only be running, not ready. */
  readonly pods?: { readonly selector: string; readonly count: number };
}

/** Stores that an operator runs at this site. */
export function operatedStoresAt(fleet: Fleet, member: Member): readonly OperatedStore[] {
  return operatedStores(fleet, member).map((store) =>
    store.engine === "postgresql"
      ? cloudnativePgStore(fleet, store, member.name)
      : perconaStore(fleet, store, member.name),
  );
}

const CERTIFICATES = ["certificates.cert-manager.io", "issuers.cert-manager.io"];

/**
 * A standby starts by copying the primary, and its operator retries that only a few times, so the primary's site is deployed first
 * (https://cloudnative-pg.io/docs/1.29/replica_cluster). `Ready` is the operator's condition for all instances.
 */
function cloudnativePgStore(fleet: Fleet, store: PostgresqlStore, site: SiteName): OperatedStore {
  const { name, sites } = store;
  const [primary = site] = sites;
  const backs = backupStores(fleet, store, site).length > 0 || backupStores(fleet, store, primary).length > 0;
  return {
    store,
    site,
    resource: `clusters.postgresql.cnpg.io/${name}`,
    definitions: [
      "clusters.postgresql.cnpg.io",
      ...(backs ? ["scheduledbackups.postgresql.cnpg.io", "objectstores.barmancloud.cnpg.io"] : []),
      ...CERTIFICATES,
    ],
    secrets: storeSecretsAt(fleet, store, site),
    certificates: [`${name}-server`, `${name}-replication`],
    begins: primary,
    after: site === primary ? [] : [primary],
    ...(sites.length > 1 ? { leader: { field: ".spec.replica.primary", value: primary } } : {}),
    ready: "condition=Ready",
  };
}

/**
 * The main site's operator adds the members of other sites to the set, and MongoDB rejects a configuration if too few members respond, so the main
 * site is last. An `unmanaged` site becomes `ready` when its members see a primary, which happens only later
 * (pkg/controller/perconaservermongodb/mgo.go in percona/percona-server-mongodb-operator).
 */
function perconaStore(fleet: Fleet, store: MongodbStore, site: SiteName): OperatedStore {
  const { name, replicaSet } = store;
  const main = mainSite(store) ?? site;
  const placed = placedMembers(fleet, store);
  const withData = [...new Set(placed.filter(({ role }) => role !== "arbiter").map((member) => member.site))];
  return {
    store,
    site,
    resource: `perconaservermongodbs.psmdb.percona.com/${name}`,
    definitions: ["perconaservermongodbs.psmdb.percona.com", ...CERTIFICATES],
    secrets: storeSecretsAt(fleet, store, site),
    certificates: [`${name}-ssl`, `${name}-ssl-internal`],
    begins: main,
    after: site === main ? withData.filter((each) => each !== main) : [],
    leader: { field: ".spec.unmanaged", value: String(site !== main) },
    ready: "jsonpath={.status.state}=ready",
    ...(site === main
      ? {}
      : {
          pods: {
            selector: `app.kubernetes.io/instance=${name},app.kubernetes.io/replset=${replicaSet}`,
            count: placed.filter((member) => member.site === site).length,
          },
        }),
  };
}
