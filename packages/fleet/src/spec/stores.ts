import type { Resources } from "./application.ts";
import type { SiteName } from "./site-name.ts";

export type Store = PostgresqlStore | MongodbStore;

/**
 * A database run by holdfast, with one server per site; in a new fleet, the first site has the primary. Names of Secrets: `<name>-app` (username,
 * password, uri, read-uri) and `<name>-system` (superuser-password, replication-password, agent-token). Names of Services: `<name>-rw`,
 * `<name>-ro`, `<name>-peering`.
 */
export interface PostgresqlStore {
  /** Also used for `engine: documentdb`, which is PostgreSQL with an extension and a gateway. */
  readonly engine: "postgresql";
  /** The component that provides the MongoDB protocol; undefined if the application uses SQL. */
  readonly mongodbGateway?: string;
  readonly name: string;
  /** Contains personal data, which must not leave the premises. */
  readonly personalData: boolean;
  readonly database: string;
  readonly owner: string;
  /** In order of preference. */
  readonly sites: readonly SiteName[];
  readonly storage: { readonly size: string; readonly className?: string };
  readonly resources: Resources;
  /** Major version of PostgreSQL. */
  readonly version: number;
  /** Maximum connections of the application at a site; undefined: derived from the memory limit. */
  readonly connections?: number;
  /** Excludes parameters that holdfast sets. */
  readonly parameters: Readonly<Record<string, string | number | boolean>>;
  readonly extensions: readonly string[];
  /** Logins besides the owner. */
  readonly roles?: Readonly<Record<string, { readonly replication: boolean }>>;
  /** An ICU locale; undefined: text is sorted by code point. */
  readonly locale?: string;
  /** Port of this store at `addresses.peering.dataHost`, for other sites. */
  readonly peeringPort: number;
  /** `require`: only TLS. `prefer`: servers accept both, clients use TLS. `allow`: servers accept both, clients don't use TLS yet. */
  readonly tls: "require" | "prefer" | "allow";
  /** When a commit is acknowledged. `replicated`: a standby has it; `local-only`: the primary's disk has it. */
  readonly durability: "replicated" | "local-only";
  /** Whether a primary without a standby accepts writes. */
  readonly whenAlone: "continue" | "block";
  readonly failback: "automatic" | "approved";
  /** How long a recovered site must have been in sync before automatic failback makes it primary again. */
  readonly soakMs: number;
  readonly lease: { readonly renewMs: number; readonly ttlMs: number; readonly fenceMarginMs: number };
}

/** MongoDB elects its own primary. holdfast checks its votes, monitors it, and sends users to the right site. */
export interface MongodbStore {
  readonly engine: "mongodb";
  readonly name: string;
  /** Contains personal data, which must not leave the premises. */
  readonly personalData: boolean;
  readonly database: string;
  readonly replicaSet: string;
  readonly members: readonly MongodbMember[];
  readonly storage: { readonly size: string; readonly className?: string };
  readonly resources: Resources;
  /** Port of this site's first member at `addresses.peering.dataHost`, for other sites. Other members use the next ports. */
  readonly peeringPort: number;
  readonly electionTimeoutMs: number;
}

export interface MongodbMember {
  /** Site of the member. An arbiter may also run at the witness. */
  readonly site: SiteName;
  readonly role: "data" | "arbiter";
  readonly votes: 0 | 1;
  readonly priority: number;
}
