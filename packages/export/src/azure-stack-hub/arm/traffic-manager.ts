import type { Fleet, Site, SiteName } from "@holdfast/fleet";
import { azureType } from "./azure-versions.ts";
import { parameterFor, shellVariable } from "./names.ts";
import { expression, idOf, parameter } from "./template.ts";
import type { Parameter, Resource, Template } from "./template.ts";
import { trafficProfiles } from "./traffic-profiles.ts";
import type { TrafficEndpoint, TrafficProfile } from "./traffic-profiles.ts";

const PROFILE = "Microsoft.Network/trafficManagerProfiles";

/** The fleet's traffic policy as Azure Traffic Manager profiles, which send users to the ingress of a site (R31, R105, R106). */
export function trafficManagerTemplate(fleet: Fleet): Template | undefined {
  const { provider, azureTrafficManager, policy } = fleet.traffic;
  if (provider !== "azure-traffic-manager" || azureTrafficManager === undefined) return undefined;
  const sites = new Map(fleet.sites.map((site) => [site.name, site]));
  const profiles = trafficProfiles(policy, [...sites.keys()]);
  const used = fleet.sites.filter(({ name }) =>
    profiles.some(({ endpoints }) => endpoints.some(({ to }) => "site" in to && to.site === name)),
  );
  return {
    parameters: {
      profileName: {
        type: "string",
        about: "Name of the profile, globally unique. Names of nested profiles start with it.",
        value: azureTrafficManager.relativeName,
      },
      ...Object.fromEntries(used.map(targetParameter)),
    },
    resources: profiles.map((profile) => profileResource(fleet, profile, profiles, sites)),
    outputs: {
      dnsName: {
        type: "string",
        value: `[reference(${profileId("")}).dnsConfig.fqdn]`,
      },
    },
  };
}

function targetParameter({ name, addresses }: Site): readonly [string, Parameter] {
  const about = `Public address or host name of ${name} for users, without a port.`;
  const { ingress } = addresses;
  return [
    parameterFor("target", name),
    ingress === undefined
      ? { type: "string", about, fromShell: shellVariable("TARGET", name) }
      : { type: "string", about, value: ingress.host },
  ];
}

function profileName(below: string): string {
  return below === "" ? parameter("profileName") : `concat(${parameter("profileName")}, '-${below}')`;
}

function profileId(below: string): string {
  return idOf(PROFILE, expression(profileName(below)));
}

type Sites = ReadonlyMap<SiteName, Site>;

function profileResource(
  { traffic }: Fleet,
  { name, method, maxReturn, endpoints }: TrafficProfile,
  all: readonly TrafficProfile[],
  sites: Sites,
): Resource {
  const children = endpoints.flatMap(({ to }) => ("profile" in to ? [`[${profileId(to.profile)}]`] : []));
  return {
    ...azureType(PROFILE),
    name: `[${profileName(name)}]`,
    location: "global",
    ...(children.length === 0 ? {} : { dependsOn: children }),
    properties: {
      profileStatus: "Enabled",
      trafficRoutingMethod: method,
      ...(maxReturn === undefined ? {} : { maxReturn }),
      dnsConfig: { relativeName: `[${profileName(name)}]`, ttl: traffic.ttlSeconds },
      monitorConfig: monitorConfig(traffic, [...sites.values()]),
      endpoints: endpoints.map((endpoint, index) => ({
        name: endpoint.name,
        ...destination(endpoint),
        properties: {
          ...target(endpoint),
          endpointStatus: "Enabled",
          ...(method === "Priority" ? { priority: index + 1 } : {}),
          ...(method === "Weighted" ? { weight: endpoint.weight ?? 1 } : {}),
          ...(method === "Performance" ? { endpointLocation: locationOf(endpoint, all, sites) } : {}),
          ...(method === "Geographic" ? { geoMapping: endpoint.regions ?? [] } : {}),
          ...(endpoint.subnets === undefined ? {} : { subnets: endpoint.subnets.map(subnetOf) }),
        },
      })),
    },
  };
}

function destination({ to }: TrafficEndpoint) {
  return { type: `${PROFILE}/${"site" in to ? "externalEndpoints" : "nestedEndpoints"}` };
}

function target({ to }: TrafficEndpoint) {
  return "site" in to
    ? { target: `[${parameter(parameterFor("target", to.site))}]` }
    : { targetResourceId: `[${profileId(to.profile)}]`, minChildEndpoints: to.minChildEndpoints };
}

/** Returns the Azure region of a nested profile's first site. Undefined if it isn't set, which `check` reports. */
function locationOf({ to }: TrafficEndpoint, all: readonly TrafficProfile[], sites: Sites): string | undefined {
  if ("site" in to) return sites.get(to.site)?.location.azureRegion;
  const [first] = all.find(({ name }) => name === to.profile)?.endpoints ?? [];
  return first === undefined ? undefined : locationOf(first, all, sites);
}

function subnetOf(range: string) {
  const [first, length] = range.split("/");
  return { first, scope: Number(length) };
}

/**
 * The ingress routes by host name, so the probe must send the application's host name. By default, Traffic Manager sends the
 * endpoint's name and gets a 404. It counts tolerated failures, which is one less than `probe.fall`.
 */
function monitorConfig({ tls, probe, host }: Fleet["traffic"], sites: readonly Site[]) {
  const port = sites.find(({ addresses }) => addresses.ingress !== undefined)?.addresses.ingress?.port;
  return {
    protocol: tls.kind === "none" ? "HTTP" : "HTTPS",
    port: port ?? (tls.kind === "none" ? 80 : 443),
    path: probe.path,
    intervalInSeconds: probe.intervalMs / 1_000,
    timeoutInSeconds: probe.timeoutMs / 1_000,
    toleratedNumberOfFailures: probe.fall - 1,
    expectedStatusCodeRanges: [{ min: 200, max: 200 }],
    customHeaders: [{ name: "host", value: host }],
  };
}
