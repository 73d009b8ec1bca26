import { commandWords } from "../command-words.ts";
import { hostMatches } from "../hosts.ts";
import type { DesignRule } from "../rule.ts";

/** Databases run by cloud providers, by the host names in their documentation. */
const CLOUD_DATABASES = [
  "*.database.windows.net",
  "*.database.azure.com",
  "*.cosmos.azure.com",
  "*.documents.azure.com",
  "*.redis.cache.windows.net",
  "*.mongodb.net",
  "*.rds.amazonaws.com",
  "*.docdb.amazonaws.com",
  "*.cache.amazonaws.com",
  "*.neon.tech",
  "*.supabase.co",
  "*.cockroachlabs.cloud",
];

/** Services of one cloud provider that don't exist elsewhere. */
const CLOUD_SERVICES = [
  "*.servicebus.windows.net",
  "*.blob.core.windows.net",
  "*.queue.core.windows.net",
  "*.table.core.windows.net",
  "*.azurewebsites.net",
  "*.cognitiveservices.azure.com",
  "*.amazonaws.com",
  "*.googleapis.com",
];

const HOSTS = /[a-z0-9](?:[a-z0-9-]{0,62}\.){2,10}[a-z]{2,20}/gi;

export const ownDatabase: DesignRule = {
  id: "own-database",
  severity: "warning",
  requirements: ["R5", "R9", "R10", "R142"],
  asks: "Data is in the fleet's own stores, and components use only services that run on Kubernetes.",
  why: "With a cloud provider's database, data leaves the premises and is unavailable when the Internet connection is down. Provider-specific services cause vendor lock-in.",
  example: {
    broken: "configuration:\n  QUEUE: https://ratings.servicebus.windows.net/votes\n  API: http://ratings-api:3000",
    fixed: "configuration:\n  API: http://ratings-api:3000",
  },
  *check({ application, stores }) {
    const personal = stores.some((store) => store.personalData);
    const words = commandWords(application);
    for (const [index, { name, configuration }] of application.components.entries()) {
      const path = ["application", "components", index];
      const texts = [
        ...Object.entries(configuration).map(([key, text]) => ({ text, at: [...path, "configuration", key] })),
        ...words.filter(({ component }) => component === name).map(({ text, path: at }) => ({ text, at })),
      ];
      for (const { text, at } of texts) {
        const hosts = text.match(HOSTS) ?? [];
        const isOneOf = (known: readonly string[]) => hosts.find((host) => known.some((one) => hostMatches(one, host)));
        const [database, service] = [isOneOf(CLOUD_DATABASES), isOneOf(CLOUD_SERVICES)];
        if (database !== undefined) {
          yield {
            path: at,
            severity: personal ? "error" : "warning",
            message: `${name} uses a cloud provider's database, ${database}: the fleet neither stores nor backs up this data`,
            hint: "Define the database under `stores`, so that it runs at the sites.",
          };
        } else if (service !== undefined) {
          yield {
            path: at,
            severity: "advice",
            message: `${name} depends on a service of one cloud provider, ${service}`,
            hint: "Use an alternative that runs on Kubernetes at each site.",
          };
        }
      }
    }
  },
};
