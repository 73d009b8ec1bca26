import type { Fleet, SiteName } from "@holdfast/fleet";
import { hubEndpoints } from "@holdfast/fleet/azure-stack-hub";
import type { HubSite } from "@holdfast/fleet/azure-stack-hub";
import { adminKubeconfig, gatewayAddress, providerOf } from "../../secret-storage/index.ts";
import {
  deployCommand,
  hubPlaces,
  plannedNetwork,
  shellVariable,
  siteTemplates,
  vpnPeers,
} from "../../azure-stack-hub/arm/index.ts";
import type { HubPlace } from "../../azure-stack-hub/arm/index.ts";
import { shellScript } from "../../syntax/index.ts";
import type { StoredValue } from "../../secret-storage/index.ts";
import cluster from "./cluster.sh" with { type: "text" };
import connections from "./connections.sh" with { type: "text" };
import given from "./given.sh" with { type: "text" };
import hubLogin from "./hub-login.sh" with { type: "text" };
import infrastructure from "./infrastructure.sh" with { type: "text" };

export function placeOf(fleet: Fleet, site: SiteName): HubPlace | undefined {
  return hubPlaces(fleet).find(({ name }) => name === site);
}

/** Peers whose gateway addresses this site's connections need. */
export function tunnelPeers(place: HubPlace): readonly SiteName[] {
  const planned = plannedNetwork(place);
  return planned?.gatewayRange === undefined ? [] : vpnPeers(place).map(({ member }) => member.name);
}

export function addressVariable(site: SiteName): string {
  return shellVariable("GATEWAY_ADDRESS", site).slice(1);
}

/** Variables of the network's template that aren't secret and can't be looked up. */
export function networkVariables(place: HubPlace): readonly string[] {
  const template = siteTemplates(place).find(({ name }) => name === "1-network")?.template;
  return Object.values(template?.parameters ?? {}).flatMap(({ fromShell }) =>
    fromShell === undefined || fromShell === "$ROUTE_TABLE_ID" ? [] : [fromShell.slice(1)],
  );
}

/** Phase 1: the network and the gateway. Undefined if the fleet file has no planned network. */
export function infrastructureScript(place: HubPlace): string | undefined {
  const template = siteTemplates(place).find(({ name }) => name === "1-network");
  const planned = plannedNetwork(place);
  if (template === undefined || planned === undefined) return undefined;
  const { resourceGroup, virtualNetwork, nodes } = planned;
  const query = `[?name=='${virtualNetwork}'].subnets[] | [?name=='${nodes.name}'].routeTable.id | [0]`;
  return shellScript(
    infrastructure,
    {
      SITE: place.name,
      REQUIRED: networkVariables(place),
      RESOURCE_GROUP: resourceGroup,
      REGION: place.platform.region,
      ROUTE_TABLE_QUERY: query,
      HAS_GATEWAY: planned.gatewayRange === undefined ? "no" : "yes",
      ...storageOf(place.fleet, gatewayAddress(place.name)),
    },
    { given, "hub-login": signInToHub(place), deployments: `${deployCommand(template)}\n` },
  );
}

/** The script that stores a value, and its argument. Without a vault, there is no such script. */
function storageOf(fleet: Fleet, value: StoredValue) {
  const provider = providerOf(fleet);
  return { PUT: provider.writable ? "access/_secrets/put.sh" : "", REFERENCE: provider.reference(value) };
}

/** Phase 2: this site's ends of its tunnels. */
export function connectionsScript(place: HubPlace): string | undefined {
  const template = siteTemplates(place).find(({ name }) => name === "2-connections");
  const peers = tunnelPeers(place);
  if (template === undefined || peers.length === 0) return undefined;
  return shellScript(
    connections,
    { SITE: place.name, REQUIRED: peers.map(addressVariable) },
    { "hub-login": signInToHub(place), deployments: `${deployCommand(template)}\n` },
  );
}

/** Uses its own configuration, so that the caller stays signed in to the cloud that holds the secrets. */
function signInToHub({ platform }: HubPlace): string {
  const { management, storageSuffix, vaultDnsSuffix } = hubEndpoints(platform);
  return shellScript(hubLogin, {
    API_PROFILE: platform.apiProfile,
    MANAGEMENT_URL: management,
    STORAGE_SUFFIX: storageSuffix,
    VAULT_SUFFIX: vaultDnsSuffix,
    IDENTITY: platform.identity,
    AUTHENTICATION: platform.authentication,
    SUBSCRIPTION: platform.subscription,
  });
}

/** All operations of AKS Engine: `cluster.sh deploy`, and changes to existing clusters. */
export function clusterScript(fleet: Fleet, hub: HubSite): string {
  return shellScript(cluster, { FLEET: fleet.name, SITE: hub.name, ...storageOf(fleet, adminKubeconfig(hub.name)) });
}
