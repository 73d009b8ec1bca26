import { resourcesOf, storageClassAt } from "@holdfast/deploy/manifests";
import type { SiteContext } from "@holdfast/deploy/manifests";
import type { MongodbStore, PostgresqlStore, SiteName, Store } from "@holdfast/fleet";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { databaseImages } from "../helm/index.ts";
import type { BackupStore } from "./backup-stores.ts";
import { applicationSecret } from "./certificates.ts";
import { BARMAN_PLUGIN } from "./cloudnative-pg.ts";
import { imageAt } from "./images.ts";
import { PERCONA_VERSION, perconaPodSecurity, storage, storageSettings } from "./percona.ts";

/** Placeholder for the name of a backup, as shown by `pbm list`. */
export const BACKUP_NAME = "BACKUP_NAME";

/** An example to edit and apply manually, because it replaces existing data (R83, R96, R98). */
export function perconaRestore({ fleet }: SiteContext, target: BackupStore, into: string): Manifest {
  const settings = storageSettings(target);
  return {
    apiVersion: "psmdb.percona.com/v1",
    kind: "PerconaServerMongoDBRestore",
    metadata: { name: `${into}-restore`, namespace: fleet.application.namespace },
    spec: {
      clusterName: into,
      backupSource: { type: "logical", destination: `${destinationOf(target)}/${BACKUP_NAME}`, ...settings },
    },
  };
}

function destinationOf({ kind, container, prefix }: BackupStore): string {
  const path = prefix === undefined ? container : `${container}/${prefix}`;
  return kind === "azure-blob" ? `azure://${path}` : `s3://${path}`;
}

/** Restores the backups of `takenAt` to a cluster with a new name, because CloudNativePG never restores in place. */
export function cloudnativePgRestore(
  context: SiteContext,
  store: PostgresqlStore,
  { takenAt, objectStore, name }: { readonly takenAt: SiteName; readonly objectStore: string; readonly name: string },
): Manifest {
  const { fleet } = context;
  const { pullSecret } = fleet.registry;
  const source = "archive";
  const storageClass = storageClassAt(context, store.storage.className);
  return {
    apiVersion: "postgresql.cnpg.io/v1",
    kind: "Cluster",
    metadata: { name, namespace: fleet.application.namespace },
    spec: {
      imageName: imageAt(context, databaseImages.postgresql),
      ...(pullSecret === undefined ? {} : { imagePullSecrets: [{ name: pullSecret }] }),
      instances: 1,
      enablePDB: false,
      storage: {
        size: store.storage.size,
        ...(storageClass === undefined ? {} : { storageClass }),
      },
      resources: resourcesOf(store.resources),
      bootstrap: {
        recovery: { source, database: store.database, owner: store.owner, secret: { name: applicationSecret(store) } },
      },
      externalClusters: [
        {
          name: source,
          plugin: { name: BARMAN_PLUGIN, parameters: { barmanObjectName: objectStore, serverName: takenAt } },
        },
      ],
    },
  };
}

/** Renders a temporary cluster for the test restore: one member, without TLS or clients. */
export function perconaScratch(context: SiteContext, store: MongodbStore, target: BackupStore, name: string): Manifest {
  const { fleet } = context;
  const { pullSecret } = fleet.registry;
  const sealed = { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] }, runAsNonRoot: true };
  const podSecurityContext = perconaPodSecurity(context);
  const storageClassName = storageClassAt(context, store.storage.className);
  return {
    apiVersion: "psmdb.percona.com/v1",
    kind: "PerconaServerMongoDB",
    metadata: { name, namespace: fleet.application.namespace, finalizers: ["percona.com/delete-psmdb-pvc"] },
    spec: {
      crVersion: PERCONA_VERSION,
      image: imageAt(context, databaseImages.mongodb),
      ...(pullSecret === undefined ? {} : { imagePullSecrets: [{ name: pullSecret }] }),
      updateStrategy: "RollingUpdate",
      upgradeOptions: { apply: "disabled" },
      unsafeFlags: { replsetSize: true, tls: true },
      tls: { mode: "disabled" },
      // Uses the store's logins, because the backup contains its users.
      secrets: { users: usersSecret(store), encryptionKey: `${store.name}-encryption-key` },
      initContainerSecurityContext: sealed,
      replsets: [
        {
          name: store.replicaSet,
          size: 1,
          resources: resourcesOf(store.resources),
          podSecurityContext,
          containerSecurityContext: sealed,
          affinity: { antiAffinityTopologyKey: "none" },
          volumeSpec: {
            persistentVolumeClaim: {
              ...(storageClassName === undefined ? {} : { storageClassName }),
              resources: { requests: { storage: store.storage.size } },
            },
          },
        },
      ],
      backup: {
        enabled: true,
        image: imageAt(context, databaseImages.mongodbBackup),
        podSecurityContext,
        containerSecurityContext: sealed,
        storages: { [target.name]: storage(target) },
        pitr: { enabled: false },
      },
    },
  };
}

export function usersSecret(store: Store): string {
  return `${store.name}-users`;
}
