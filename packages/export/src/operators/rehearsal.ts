import { userIds } from "@holdfast/deploy/manifests";
import type { SiteContext } from "@holdfast/deploy/manifests";
import type { MongodbStore, PostgresqlStore, SiteName } from "@holdfast/fleet";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { databaseImages } from "../helm/index.ts";
import { shellScript, toYaml } from "../syntax/index.ts";
import type { BackupStore } from "./backup-stores.ts";
import { objectStore } from "./cloudnative-pg.ts";
import { imageAt } from "./images.ts";
import { rehearsalName } from "./network.ts";
import { BACKUP_NAME, cloudnativePgRestore, perconaRestore, perconaScratch, usersSecret } from "./restore.ts";
import readMongodb from "./scripts/read-mongodb.sh" with { type: "text" };
import rehearseMongodb from "./scripts/rehearse-mongodb.sh" with { type: "text" };
import rehearsePostgresql from "./scripts/rehearse-postgresql.sh" with { type: "text" };

/**
 * Restores the latest backup to a separate cluster and reads the data, to prove that the backup works. After a failure, the cluster is kept for
 * investigation, and the next run deletes it.
 */
export function cloudnativePgRehearsal(
  context: SiteContext,
  store: PostgresqlStore,
  { takenAt, from, schedule }: { readonly takenAt: SiteName; readonly from: BackupStore; readonly schedule: string },
): readonly Manifest[] {
  const name = rehearsalName(store);
  const script = shellScript(rehearsePostgresql, { NAME: name, DATABASE: store.database });
  const restored = cloudnativePgRestore(context, store, { takenAt, objectStore: name, name });
  const job = rehearsal(context, {
    store: store.name,
    schedule,
    script,
    files: { "cluster.yaml": toYaml(restored) },
    env: [],
    rules: [
      {
        apiGroups: ["postgresql.cnpg.io"],
        resources: ["clusters"],
        resourceNames: [name],
        verbs: [...READ, "patch", "delete"],
      },
      // `kubectl wait` fails if the object doesn't exist yet.
      { apiGroups: ["postgresql.cnpg.io"], resources: ["clusters"], verbs: ["create"] },
      ...execInto(`${name}-1`),
    ],
  });
  return [objectStore(context, store, from, name), ...job];
}

export function perconaRehearsal(
  context: SiteContext,
  store: MongodbStore,
  target: BackupStore,
  schedule: string,
): readonly Manifest[] {
  const name = rehearsalName(store);
  const pod = `${name}-${store.replicaSet}-0`;
  const countDocuments = [
    'db.getSiblingDB("admin").auth(process.env.MONGODB_USER, process.env.MONGODB_PASSWORD);',
    `const data = db.getSiblingDB(${JSON.stringify(store.database)});`,
    "let documents = 0;",
    "for (const name of data.getCollectionNames()) documents += data.getCollection(name).find().itcount();",
    "documents;",
  ];
  const script = shellScript(rehearseMongodb, { NAME: name, POD: pod, PLACEHOLDER: BACKUP_NAME });
  const group = "psmdb.percona.com";
  const fromUsers = (env: string, key: string) => ({
    name: env,
    valueFrom: { secretKeyRef: { name: usersSecret(store), key } },
  });
  return rehearsal(context, {
    store: store.name,
    schedule,
    script,
    files: {
      "cluster.yaml": toYaml(perconaScratch(context, store, target, name)),
      "restore.yaml": toYaml(perconaRestore(context, target, name)),
      "read.js": `${countDocuments.join("\n")}\n`,
      "read.sh": readMongodb,
    },
    env: [
      fromUsers("MONGODB_USER", "MONGODB_DATABASE_ADMIN_USER"),
      fromUsers("MONGODB_PASSWORD", "MONGODB_DATABASE_ADMIN_PASSWORD"),
    ],
    rules: [
      {
        apiGroups: [group],
        resources: ["perconaservermongodbs"],
        resourceNames: [name],
        verbs: [...READ, "patch", "delete"],
      },
      {
        apiGroups: [group],
        resources: ["perconaservermongodbrestores"],
        resourceNames: [`${name}-restore`],
        verbs: [...READ, "patch", "delete"],
      },
      // `kubectl wait` fails if the object doesn't exist yet.
      { apiGroups: [group], resources: ["perconaservermongodbs", "perconaservermongodbrestores"], verbs: ["create"] },
      ...execInto(pod),
    ],
  });
}

interface Rehearsal {
  readonly store: string;
  readonly schedule: string;
  readonly script: string;
  readonly files: Readonly<Record<string, string>>;
  readonly env: readonly unknown[];
  readonly rules: readonly unknown[];
}

const READ = ["get", "list", "watch"];

function execInto(pod: string) {
  return [
    { apiGroups: [""], resources: ["pods"], resourceNames: [pod], verbs: ["get"] },
    { apiGroups: [""], resources: ["pods/exec"], resourceNames: [pod], verbs: ["create", "get"] },
  ];
}

function rehearsal(
  context: SiteContext,
  { store, schedule, script, files, env, rules }: Rehearsal,
): readonly Manifest[] {
  const { fleet } = context;
  const { namespace } = fleet.application;
  const name = `${store}-rehearsal`;
  const metadata = { name, namespace };
  const { pullSecret } = fleet.registry;
  return [
    { apiVersion: "v1", kind: "ServiceAccount", metadata },
    { apiVersion: "rbac.authorization.k8s.io/v1", kind: "Role", metadata, rules },
    {
      apiVersion: "rbac.authorization.k8s.io/v1",
      kind: "RoleBinding",
      metadata,
      roleRef: { apiGroup: "rbac.authorization.k8s.io", kind: "Role", name },
      subjects: [{ kind: "ServiceAccount", name, namespace }],
    },
    { apiVersion: "v1", kind: "ConfigMap", metadata, data: { ...files, "rehearse.sh": script } },
    {
      apiVersion: "networking.k8s.io/v1",
      kind: "NetworkPolicy",
      metadata,
      spec: {
        podSelector: { matchLabels: { "holdfast.dev/rehearsal": store } },
        policyTypes: ["Egress"],
        egress: [{ ports: [443, 6443].map((port) => ({ port, protocol: "TCP" })) }],
      },
    },
    {
      apiVersion: "batch/v1",
      kind: "CronJob",
      metadata,
      spec: {
        schedule,
        timeZone: "Etc/UTC",
        concurrencyPolicy: "Forbid",
        successfulJobsHistoryLimit: 1,
        failedJobsHistoryLimit: 3,
        jobTemplate: {
          spec: {
            backoffLimit: 0,
            activeDeadlineSeconds: 6 * 60 * 60,
            template: {
              metadata: { labels: { "holdfast.dev/rehearsal": store } },
              spec: {
                serviceAccountName: name,
                restartPolicy: "Never",
                ...(pullSecret === undefined ? {} : { imagePullSecrets: [{ name: pullSecret }] }),
                securityContext: {
                  runAsNonRoot: true,
                  ...userIds(context, { runAsUser: 65534 }),
                  seccompProfile: { type: "RuntimeDefault" },
                },
                containers: [
                  {
                    name: "rehearsal",
                    image: imageAt(context, databaseImages.kubectl),
                    command: ["sh", "/rehearsal/rehearse.sh"],
                    env: [{ name: "HOME", value: "/tmp" }, ...env],
                    resources: { requests: { cpu: "50m", memory: "64Mi" }, limits: { memory: "256Mi" } },
                    securityContext: {
                      allowPrivilegeEscalation: false,
                      capabilities: { drop: ["ALL"] },
                      readOnlyRootFilesystem: true,
                    },
                    volumeMounts: [
                      { name: "rehearsal", mountPath: "/rehearsal", readOnly: true },
                      { name: "tmp", mountPath: "/tmp" },
                    ],
                  },
                ],
                volumes: [
                  { name: "rehearsal", configMap: { name } },
                  { name: "tmp", emptyDir: {} },
                ],
              },
            },
          },
        },
      },
    },
  ];
}
