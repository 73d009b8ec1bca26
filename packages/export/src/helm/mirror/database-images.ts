import type { PublishedImage } from "@holdfast/deploy/add-ons";

/** Images for `databases/`, listed here so that they are mirrored with the others. */
export const databaseImages = {
  postgresql: { host: "ghcr.io", path: "cloudnative-pg/postgresql", tag: "18.3-minimal-trixie" },
  mongodb: { host: "docker.io", path: "percona/percona-server-mongodb", tag: "8.0.19-7" },
  mongodbBackup: { host: "docker.io", path: "percona/percona-backup-mongodb", tag: "2.12.0" },
  /** Has a shell and kubectl, for test restores. */
  kubectl: { host: "docker.io", path: "alpine/k8s", tag: "1.34.1" },
} as const satisfies Readonly<Record<string, PublishedImage>>;
