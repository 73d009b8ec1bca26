import * as z from "zod";
import { resources } from "./application.ts";
import { EXTENSIONS, POSTGRESQL_MAJOR } from "../postgresql-parameters.ts";
import * as s from "./scalars.ts";

export const storage = z
  .strictObject({
    size: s.bytes().meta({ description: "Size of one server's volume." }),
    className: s
      .objectName()
      .exactOptional()
      .meta({ description: "Storage class; default: the cluster's default class." }),
  })
  .meta({ id: "Storage" });

const personalData = s
  .flag()
  .prefault(true)
  .meta({ description: "Whether the store contains personal data, which must not leave the premises." });

const identifier = () =>
  s.line().regex(/^[a-z_][a-z0-9_]{0,62}$/, { error: "expected at most 63 lowercase letters, digits and underscores" });

const postgresql = z
  .strictObject({
    engine: z.literal("postgresql"),
    name: s.label().meta({
      description:
        "Name of the store, used as the prefix of its Secrets (`<name>-app`, `<name>-system`) and services (`<name>-rw`, `<name>-ro`).",
    }),
    personalData,
    database: identifier().meta({ description: "Name of the database." }),
    owner: identifier().meta({ description: "User that owns the database, used by the application." }),
    sites: z.array(s.siteName()).min(1, { error: "expected at least one site" }).meta({
      description: "Sites with a server, in order of preference. In a new fleet, the first one has the primary.",
    }),
    storage,
    resources: resources
      .prefault({ requests: { cpu: "500m", memory: "256Mi" }, limits: { memory: "1Gi" } })
      .meta({ description: "Resources of a server. PostgreSQL's memory settings are derived from the memory limit." }),
    version: s
      .integer(POSTGRESQL_MAJOR - 1, POSTGRESQL_MAJOR)
      .prefault(POSTGRESQL_MAJOR)
      .meta({
        description:
          "Major version of PostgreSQL. It can't be changed later. A version other than the default uses the image `<registry.server>/postgresql-<version>/holdfast-postgres`. The lab always runs the default.",
      }),
    roles: z
      .record(
        s.code("at most 20 lowercase letters and digits", /^[a-z][a-z0-9]{0,19}$/),
        z
          .strictObject({
            replication: s.flag().prefault(false).meta({
              description:
                "Whether the role may read all changes through logical replication. Its failover slots are copied to the standbys.",
            }),
          })
          .meta({ id: "DatabaseRole" }),
      )
      .exactOptional()
      .meta({
        description:
          "Additional logins, for example `reports: {}`. Each is named `<owner>_<role>` in PostgreSQL, and the owner grants its privileges. Clients connect with `role-<role>-uri` of the Secret `<name>-app`.",
      }),
    connections: s.integer(1, 480).exactOptional().meta({
      description:
        "Maximum number of connections from the application at a site; default: one per 10 MiB of the memory limit, from 20 to 200.",
    }),
    parameters: z
      .record(
        s.code("the name of a PostgreSQL parameter", /^[a-z][a-z0-9_]{0,62}(\.[a-z][a-z0-9_]{0,62})?$/),
        z.union([s.line(), z.number(), z.boolean()], { error: "expected a string, a number, true or false" }),
      )
      .prefault({})
      .meta({
        description:
          "PostgreSQL parameters, for example `work_mem: 16MB`. holdfast rejects parameters that it manages itself, and explains why.",
      }),
    extensions: z
      .array(s.choice(EXTENSIONS))
      .prefault([])
      .meta({ description: "Extensions to create in the database." }),
    locale: s
      .code("a language tag such as de-DE", /^[a-z]{2,3}(-[A-Z][a-z]{3})?(-[A-Z]{2})?$/)
      .exactOptional()
      .meta({
        description:
          "ICU locale for sorting text; default: by code point. Applies when the database is created, and can't be changed later.",
      }),
    peeringPort: s
      .tcpPort()
      .prefault(5432)
      .meta({ description: "Port at `addresses.peering.dataHost` for connections from other sites." }),
    tls: s.choice(["require", "prefer", "allow"]).prefault("require").meta({
      description:
        "`require`: servers reject connections without TLS. To enable TLS for an existing store, use `allow` first, then `prefer`: servers accept both, and with `prefer` the application uses TLS.",
    }),
    durability: s.choice(["replicated", "local-only"]).prefault("replicated").meta({
      description:
        "When a commit is acknowledged. `replicated`: a standby at another site has it; `local-only`: the primary's disk has it.",
    }),
    whenAlone: s.choice(["continue", "block"]).prefault("continue").meta({
      description:
        "Behaviour of a replicated primary without a standby: `continue` accepts writes that only one site has, `block` stops acknowledging them.",
    }),
    failback: s
      .choice(["automatic", "approved"])
      .prefault("approved")
      .meta({ description: "Whether a recovered site becomes primary again automatically." }),
    soak: s.duration().prefault("60s").meta({
      description: "How long a site must have been in sync before automatic failback makes it primary again.",
    }),
    lease: z
      .strictObject({
        renew: s.duration().prefault("250ms").meta({ description: "Time between renewals." }),
        ttl: s
          .duration()
          .prefault("1s")
          .meta({ description: "Another site can take over if the lease wasn't renewed for this long." }),
        fenceMargin: s
          .duration()
          .prefault("200ms")
          .meta({ description: "The primary stops writing this long before its lease expires." }),
      })
      .prefault({})
      .meta({ description: "Timing of the lease that lets only one site write." }),
  })
  .meta({
    id: "PostgresqlStore",
    description: "PostgreSQL, run by holdfast, with one server per site and one primary.",
  });

const documentdb = postgresql
  .omit({ version: true, roles: true, extensions: true, locale: true })
  .extend({
    engine: z.literal("documentdb"),
    database: identifier().meta({ description: "Database in the application's connection string." }),
    owner: identifier().meta({ description: "User name of the application." }),
  })
  .meta({
    id: "DocumentdbStore",
    description:
      "MongoDB's API on PostgreSQL with the DocumentDB extension: one server per site, one primary, and a gateway for MongoDB drivers. Components connect with `uri` of the Secret `<name>-app`.",
  });

const name = () => s.code("at most 63 letters, digits, underscores and hyphens", /^[\w-]{1,63}$/);

const mongodb = z
  .strictObject({
    engine: z.literal("mongodb"),
    name: s.label().meta({ description: "Name of the store, used as the prefix of its Secrets and services." }),
    personalData,
    database: name().meta({ description: "Name of the database." }),
    replicaSet: name().prefault("rs0").meta({ description: "Name of the replica set." }),
    members: z
      .array(
        z
          .strictObject({
            site: s.siteName().meta({ description: "Site of the member. An arbiter may also run at the witness." }),
            role: s
              .choice(["data", "arbiter"])
              .prefault("data")
              .meta({ description: "An arbiter votes but stores no data." }),
            votes: s.integer(0, 1).prefault(1).meta({ description: "1 if the member votes, otherwise 0." }),
            priority: z
              .number({ error: "expected a number between 0 and 1000" })
              .min(0)
              .max(1_000)
              .exactOptional()
              .meta({
                description:
                  "Members with a higher priority are preferred as primary; default 1, and 0 for an arbiter.",
              }),
          })
          .meta({ id: "MongodbMember" }),
      )
      .min(1, { error: "expected at least one member" })
      .max(50, { error: "expected at most 50 members" })
      .meta({
        description: "Members of the replica set, at most 7 with a vote. No site should have a majority of the votes.",
      }),
    storage,
    resources: resources.prefault({ requests: { cpu: "500m", memory: "512Mi" }, limits: { memory: "2Gi" } }),
    peeringPort: s.tcpPort().prefault(27017).meta({
      description:
        "Port at `addresses.peering.dataHost` for the first member of a site. Other members use the next ports.",
    }),
    electionTimeout: s.duration().prefault("10s").meta({ description: "MongoDB's settings.electionTimeoutMillis." }),
  })
  .meta({
    id: "MongodbStore",
    description:
      "A MongoDB replica set. MongoDB elects its primary; holdfast checks and monitors it, and sends users to the right site.",
  });

export const store = z
  .discriminatedUnion("engine", [postgresql, documentdb, mongodb])
  .meta({ description: "A database of the application." });
