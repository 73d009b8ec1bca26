import type { Fleet, SiteName } from "@holdfast/fleet";
import { endpointOfUrl, isBelow, siteOfHost } from "../hosts.ts";
import type { DesignRule, Path, Violation } from "../rule.ts";

interface Service {
  readonly what: string;
  readonly host: string;
  readonly path: Path;
  /** Sites that use it; undefined for all. */
  readonly user?: SiteName;
}

export const externalServices: DesignRule = {
  id: "external-services",
  severity: "warning",
  requirements: ["R17", "R86", "R89"],
  asks: "The registry, chart repository, Git repository, vault, monitoring and identity provider don't run at the sites that need them.",
  why: "Services at a site fail with that site, just when the other sites need them to start pods, deploy and sign in.",
  example: {
    broken: "charts: oci://registry.seattle.hub.bank.example/helm",
    fixed: "charts: oci://registry.bank.example/helm",
  },
  *check(fleet) {
    for (const service of services(fleet)) yield* checkService(fleet, service);
  },
};

function* checkService(fleet: Fleet, { what, host, path, user }: Service): Iterable<Violation> {
  if (isBelow(host, fleet.traffic.zone)) {
    yield {
      path,
      message: `${what} has a host name in ${fleet.traffic.zone}, which can't be resolved while the sites are down`,
      hint: "Use a host name in a zone that doesn't depend on the sites.",
      related: [{ path: ["traffic", "zone"], message: "the sites serve this zone" }],
    };
    return;
  }
  const site = siteOfHost(fleet, host);
  if (site === undefined || site.name === user) return;
  yield {
    path,
    message: `${what}, ${host}, runs at ${site.name}: if that site fails, ${user ?? "the other sites"} can't use it`,
    hint: "Move it outside the sites, or run one per site.",
  };
}

function services(fleet: Fleet): Service[] {
  const { registry, delivery, access, traffic, sites } = fleet;
  const one = (what: string, url: string | undefined, path: Path): Service[] =>
    url === undefined ? [] : [{ what, host: endpointOfUrl(url).host, path }];
  const solver = traffic.tls.kind === "cert-manager" ? traffic.tls.solver : undefined;
  return [
    ...one("the registry", registry.server, ["registry", "server"]),
    ...one("the chart repository", registry.charts, ["registry", "charts"]),
    ...one("the repository", delivery.repository?.url, ["delivery", "repository", "url"]),
    ...one("the vault", access.secrets.vault, ["access", "secrets", "vault"]),
    ...(solver?.kind === "http-01" || solver?.kind === "dns-01"
      ? one("the certificate authority", solver.server, ["traffic", "tls", "solver", "server"])
      : []),
    ...sites.flatMap(({ name, network }, index) =>
      network.egress.destinations.flatMap((destination, position): Service[] => {
        if (destination.host.startsWith("*.")) return [];
        const path = ["sites", index, "network", "egress", "destinations", position, "host"];
        return [{ what: PURPOSES[destination.purpose], host: destination.host.toLowerCase(), path, user: name }];
      }),
    ),
  ];
}

const PURPOSES = {
  images: "a registry",
  charts: "a chart repository",
  monitoring: "the monitoring service",
  "node-updates": "the source of node updates",
  identity: "the identity provider",
  certificates: "the certificate authority",
  pipelines: "the pipeline server",
  other: "a service",
} as const;
