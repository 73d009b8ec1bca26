import type { SiteName } from "./site-name.ts";

/** Operation of a fleet: backups, monitoring, delivery, access and maintenance. */

/** A backup goes to the first target that isn't the site where it was taken. */
export interface Backup {
  readonly store: string;
  /** Cron schedule with five fields, in UTC. */
  readonly schedule: string;
  /** Number of backups to keep. */
  readonly keep: number;
  readonly targets: readonly SiteName[];
  /** Port at `addresses.peering.dataHost` where a site receives backups from others. */
  readonly port: number;
  readonly storage?: { readonly size: string; readonly className?: string };
  /** Bandwidth limit for base backups, in megabits per second. */
  readonly bandwidth?: number;
  readonly external: readonly ExternalBackupTarget[];
  /** Cron schedule for test restores of a backup at another site. */
  readonly rehearsal?: string;
  /** Queries that a test restore runs, with their expected results. */
  readonly checks?: readonly { readonly query: string; readonly expect: string | number | boolean }[];
}

export interface ExternalBackupTarget {
  readonly name: string;
  readonly kind: "s3" | "azure-blob" | "nfs" | "smb";
  readonly url: string;
  readonly hosting: "on-premises" | "public-cloud";
  /** Name of the Kubernetes Secret with the credentials. */
  readonly secret?: string;
  readonly encrypted: boolean;
  /** Number of days for which S3 Object Lock protects each object. */
  readonly lockDays?: number;
}

export interface Monitoring {
  readonly kind: "none" | "prometheus" | "azure-monitor";
  readonly hosting: "on-premises" | "public-cloud";
  /** Name of the Log Analytics workspace. */
  readonly workspace?: string;
  readonly retentionDays: number;
  /** Fields of logs and metrics with personal data, which never leave a site. */
  readonly personalFields: readonly string[];
  readonly alertMail?: string;
}

export interface Delivery {
  readonly kind: "none" | "azure-pipelines" | "github-actions" | "jenkins";
  /** `server`: an Azure DevOps Server on premises. */
  readonly hosting: "services" | "server";
  readonly repository?: {
    readonly kind: "azure-repos" | "github" | "git";
    readonly url: string;
    readonly branch: string;
  };
  /** Agent pool for each site that Microsoft-hosted agents can't reach. */
  readonly selfHostedPools: Readonly<Record<string, string>>;
  /** Order in which sites are updated, each after the previous one is healthy; default: the order of the file. */
  readonly stages: readonly SiteName[];
  /** Whether a person must approve each stage. */
  readonly approval: boolean;
}

export interface Access {
  readonly secrets: { readonly kind: "kubernetes" | "azure-key-vault" | "hashicorp-vault"; readonly vault?: string };
  readonly groups: readonly Group[];
  /** age public keys (`age1...`) whose owners can decrypt the output of AKS Engine, which contains all keys of a cluster. */
  readonly stateRecipients: readonly string[];
}

/** A directory group. All sites use the same groups, and one can include others. */
export interface Group {
  readonly name: string;
  readonly purpose: string;
  /** Groups whose members are also members of this one. */
  readonly includes: readonly string[];
  /** ID of the group in the directory. */
  readonly objectId?: string;
  readonly roles: readonly RoleAssignment[];
}

export interface RoleAssignment {
  /** Default: every site. */
  readonly sites: readonly SiteName[];
  readonly plane: "azure" | "kubernetes";
  /** `Owner`, `Contributor` or `Reader`; for Kubernetes the name of a ClusterRole. */
  readonly role: string;
}

export interface Maintenance {
  /** Nodes install security updates automatically. */
  readonly unattendedUpgrades: boolean;
  /** How nodes are rebooted after updates; `kured` drains and reboots one node at a time. */
  readonly reboots: "kured" | "manual";
  readonly windows: readonly MaintenanceWindow[];
}

/** Time window for disruptive work at a site. Windows of two sites never overlap. */
export interface MaintenanceWindow {
  readonly site: SiteName;
  readonly days: readonly Weekday[];
  /** Minutes after midnight. */
  readonly startMinute: number;
  readonly durationMs: number;
  /** IANA name. */
  readonly timeZone: string;
}

export type Weekday = "mo" | "tu" | "we" | "th" | "fr" | "sa" | "su";

/** A finding of `holdfast check` that is accepted temporarily. */
export interface Suppression {
  readonly rule: string;
  /** Applies to this path and everything below; undefined: everywhere. */
  readonly path?: string;
  readonly reason: string;
  /** ISO date of the last day on which it applies. */
  readonly until: string;
}
