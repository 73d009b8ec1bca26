import type { CommandEntry } from "./command.ts";

/** Registry of commands, in the order of `holdfast help`. command.ts explains how to add one. */
export const commands: readonly CommandEntry[] = [
  {
    name: "init",
    summary: "create an example fleet file",
    load: () => import("./init/index.ts"),
  },
  {
    name: "check",
    summary: "check a fleet file and the design it describes",
    load: () => import("./check/index.ts"),
  },
  {
    name: "explain",
    summary: "explain a rule or an error code, and how to fix it",
    load: () => import("./explain/index.ts"),
  },
  {
    name: "lab",
    summary: "run all sites on this machine, and simulate failures",
    load: () => import("./lab/index.ts"),
  },
  {
    name: "render",
    summary: "write the manifests and other files for each site, for review in Git",
    load: () => import("./render/index.ts"),
  },
  {
    name: "doctor",
    summary: "check that the clusters have what the fleet needs, before and after a deployment",
    load: () => import("./doctor/index.ts"),
  },
  {
    name: "plan",
    summary: "show the differences between the clusters and the fleet file",
    load: () => import("./plan/index.ts"),
  },
  {
    name: "apply",
    summary: "deploy the fleet file to the clusters, one site at a time",
    load: () => import("./apply/index.ts"),
  },
  {
    name: "history",
    summary: "list the revisions that were deployed",
    load: () => import("./history/index.ts"),
  },
  {
    name: "rollback",
    summary: "go back to an earlier revision",
    load: () => import("./rollback/index.ts"),
  },
  {
    name: "delete",
    summary: "delete the fleet from its clusters; keeps the data by default",
    load: () => import("./delete/index.ts"),
  },
  {
    name: "images",
    summary: "build container images without Docker, and push or save them",
    load: () => import("./images/index.ts"),
  },
  {
    name: "rotate",
    summary: "renew passwords, tokens and certificates without downtime",
    load: () => import("./rotate/index.ts"),
  },
  {
    name: "status",
    summary: "show the primary, the replicas and the health of each site",
    load: () => import("./status/index.ts"),
  },
  {
    name: "switchover",
    summary: "make another site primary, without data loss",
    load: () => import("./switchover/index.ts"),
  },
  {
    name: "failover",
    summary: "force a site to become primary, accepting data loss",
    load: () => import("./failover/index.ts"),
  },
  {
    name: "backups",
    summary: "list backups and the times that can be restored",
    load: () => import("./backups/index.ts"),
  },
  {
    name: "backup",
    summary: "take a backup of a store now",
    load: () => import("./backup/index.ts"),
  },
  {
    name: "restore",
    summary: "restore a backup to a separate server, next to the store",
    load: () => import("./restore/index.ts"),
  },
  {
    name: "rebuild-register",
    summary: "repair a store whose voters lost their state",
    load: () => import("./rebuild-register/index.ts"),
  },
  {
    name: "schema",
    summary: "print the JSON Schema of the fleet file, for editors",
    load: () => import("./schema/index.ts"),
  },
  {
    name: "simulate",
    summary: "test the failover of a store with thousands of random failures",
    load: () => import("./simulate/index.ts"),
  },
];
