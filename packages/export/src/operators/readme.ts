import type { Fleet, MongodbStore, PostgresqlStore, Store } from "@holdfast/fleet";
import { backupOf, backupStores, storageAccount } from "./backup-stores.ts";
import { mainSite, placedMembers } from "./percona-members.ts";
import { storeSecrets } from "./store-secrets.ts";

/** Explains when to use which option, and the manual steps. */
export function describeDatabases(fleet: Fleet): string {
  return [
    `# Run the databases of ${fleet.name} with operators`,
    "",
    "Rendered by holdfast. Don't edit this file: change the fleet file and render it again.",
    "",
    "By default, holdfast runs the stores itself (folder `kubernetes`): PostgreSQL with its own agent, MongoDB as a plain replica set. This folder",
    "has the same stores for database operators. **Use only one of the two for each store.** Both use the same names and ports,",
    "and if two programs manage the same database, data is lost.",
    "",
    "| | holdfast's own | with an operator |",
    "| --- | --- | --- |",
    "| PostgreSQL, loss of a site | a standby at another site becomes primary automatically | change `replica.primary` at every site manually |",
    "| PostgreSQL, host name for writes | `<store>-rw` always points to the primary | `<store>-rw` points to the local server |",
    "| MongoDB, loss of a site | automatic election | automatic election; change the operator's main site manually |",
    "| Backups | the fleet file's targets | the same, with point-in-time recovery |",
    "",
    ...(fleet.delivery.kind === "none"
      ? []
      : [
          "To deploy stores with an operator, list them in the pipeline's variable `HOLDFAST_OPERATED_STORES` (`pipelines/README.md`). It then skips",
          `holdfast's own servers (\`kubernetes/SITE/${fleet.application.namespace}/STORE\`). To deploy them manually:`,
          "",
        ]),
    "First install the operators (`addons: { install: [database-operators] }` in the fleet file, then `holdfast apply`), and create the Secrets below. Then run",
    "`kubectl apply --filename <site>/<store>/` for each site, which skips the examples. For a new store, start with the site of PostgreSQL's primary, and end",
    "with MongoDB's main site: a PostgreSQL standby copies the primary, and MongoDB adds only members that respond.",
    "",
    ...fleet.stores.flatMap((store) => describeStore(fleet, store)),
  ].join("\n");
}

function describeStore(fleet: Fleet, store: Store): readonly string[] {
  if (store.engine === "postgresql" && store.mongodbGateway !== undefined)
    return [`## ${store.name}`, "", "Not available: the operators' images don't include the DocumentDB extension.", ""];
  return [
    `## ${store.name}`,
    "",
    ...(store.engine === "postgresql" ? describePostgresql(store) : describeMongodb(fleet, store)),
    "",
    "| Secret | keys | purpose |",
    "| --- | --- | --- |",
    ...storeSecrets(fleet, store).map(
      ({ name, keys, purpose }) => `| \`${name}\` | ${keys.map((key) => `\`${key}\``).join(", ")} | ${purpose} |`,
    ),
    "",
    ...describeBackups(fleet, store),
  ];
}

function describePostgresql(store: PostgresqlStore): readonly string[] {
  const [primary = "", ...standbys] = store.sites;
  const replicated = store.durability === "replicated" && standbys.length > 0;
  return [
    `CloudNativePG: \`${primary}\` has the primary${standbys.length === 0 ? "" : `, ${standbys.join(" and ")} ${standbys.length === 1 ? "follows" : "follow"}`}. Each site runs one server.`,
    ...(replicated
      ? [
          "",
          `A commit waits for ${standbys.length === 1 ? `the standby at ${standbys[0] ?? ""}` : "one of the standbys at the other sites"}.`,
          ...(store.whenAlone === "continue"
            ? [
                "This operator doesn't support `whenAlone: continue` for standbys in other clusters: without a standby, writes wait",
                "until you remove `spec.postgresql.synchronous`. holdfast's own servers continue.",
              ]
            : []),
        ]
      : []),
    ...(standbys.length === 0
      ? []
      : [
          "",
          "To move the primary, set `replica.primary` to the new site at the old primary first, copy `status.demotionToken` from there, and",
          "set `replica.primary` and `replica.promotionToken` at the others. After the loss of a site, set `replica.primary` at the remaining",
          "sites, but only after you have made sure that the lost site can't write any more.",
        ]),
  ];
}

function describeMongodb(fleet: Fleet, store: MongodbStore): readonly string[] {
  const placed = placedMembers(fleet, store);
  const main = mainSite(store) ?? "";
  const alone = placed.filter(
    ({ site, role }) => role === "arbiter" && placed.every((other) => other.site !== site || other.role === "arbiter"),
  );
  return [
    `Percona's operator: \`${main}\` manages the configuration of the set \`${store.replicaSet}\`, the other sites run their members (\`unmanaged\`).`,
    "",
    "| member | site | votes | priority | address |",
    "| --- | --- | --- | --- | --- |",
    ...placed.map(
      ({ pod, site, votes, priority, host, port, role }) =>
        `| \`${pod}\`${role === "arbiter" ? " (arbiter)" : ""} | ${site} | ${votes} | ${priority} | \`${host}:${port}\` |`,
    ),
    ...(alone.length === 0
      ? []
      : [
          "",
          `The arbiter at ${[...new Set(alone.map(({ site }) => site))].join(", ")} needs no operator: it comes from the folder \`kubernetes\`, and is an external node here. Its certificate must be signed by`,
          `the members' certificate authority and have the organization \`holdfast\`; otherwise the members reject it.`,
        ]),
    "",
    `If ${main} is lost, the others elect a primary automatically. To change the set after that, set \`unmanaged: false\` at one of`,
    "them, and `unmanaged: true` at the lost site before it returns.",
    ...(store.electionTimeoutMs === 10_000
      ? []
      : [
          "",
          `The operator doesn't support an election timeout (${store.electionTimeoutMs} ms in the fleet file): it is always 10 s.`,
        ]),
  ];
}

function describeBackups(fleet: Fleet, store: Store): readonly string[] {
  const backup = backupOf(fleet, store);
  const takenAt = store.engine === "postgresql" ? store.sites[0] : mainSite(store);
  if (backup === undefined || takenAt === undefined) return ["The fleet file defines no backups for this store.", ""];
  const stores = backupStores(fleet, store, takenAt);
  const hubs = fleet.sites.filter(
    ({ name, platform }) => platform.kind === "azure-stack-hub" && stores.some((each) => each.name === name),
  );
  return [
    ...stores.map(
      ({ name, kind, endpoint, container }) =>
        `Backups are sent to ${name}, ${kind === "s3" ? "bucket" : "container"} \`${container}\`${endpoint === undefined ? "" : ` at \`${endpoint}\``}. Create it first.`,
    ),
    ...hubs.map(({ name }) => `The storage account \`${storageAccount(fleet, name)}\` is in the Hub of ${name}.`),
    ...backup.external
      .filter(({ kind }) => kind === "nfs" || kind === "smb")
      .map(
        ({ name, kind }) => `The operator supports only object storage, so it sends no backups to ${name} (${kind}).`,
      ),
    `To restore a backup, use \`${takenAt}/${store.name}/restore.yaml.example\`${store.engine === "mongodb" ? ": insert a backup name from `pbm list`" : ", which creates a new cluster next to the existing one"}.`,
    ...(backup.rehearsal === undefined
      ? ["The fleet file schedules no test restores (`rehearsal`), so the backups are untested."]
      : [
          "`rehearsal.yaml` restores the latest backup to a separate cluster, reads it, and deletes the cluster. The job fails if any of these steps fails.",
        ]),
    "",
  ];
}
