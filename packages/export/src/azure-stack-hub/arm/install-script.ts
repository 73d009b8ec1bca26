import { hubEndpoints } from "@holdfast/fleet/azure-stack-hub";
import { shellScript } from "../../syntax/index.ts";
import type { HubPlace } from "./hub-place.ts";
import tools from "./scripts/install-tools.sh" with { type: "text" };
import proxyShell from "./scripts/proxy.sh" with { type: "text" };

/**
 * Renders the start of each machine's script, which sets up the proxy and installs tools. The tools come from one folder, on a mirror or in the Hub's
 * storage, so that connected and disconnected sites work the same way. A checksum protects the list of files, and the list contains the checksums of
 * the files.
 */
export function installTools(place: HubPlace): string {
  return shellScript(tools, {}, { proxy: proxySettings(place) });
}

/** Proxy settings for login shells, services and the rest of the script. They must not contain a password. */
function proxySettings({ network, platform, peers }: HubPlace): string {
  const { proxy } = network.egress;
  if (proxy === undefined) return "";
  const { management, vaultDnsSuffix } = hubEndpoints(platform);
  const direct = [
    "localhost",
    "127.0.0.1",
    "169.254.169.254",
    "168.63.129.16",
    ...network.addressSpaces,
    ...[network.podRange, network.serviceRange].filter((range) => range !== undefined),
    ".svc",
    ".cluster.local",
    management.replace("https://", ""),
    `.${vaultDnsSuffix}`,
    ...peers.flatMap(({ member }) => member.network.addressSpaces),
    ...proxy.noProxy,
  ];
  const settings = [
    ...(proxy.http === undefined ? [] : [["HTTP_PROXY", proxy.http] as const]),
    ...(proxy.https === undefined ? [] : [["HTTPS_PROXY", proxy.https] as const]),
    ["NO_PROXY", [...new Set(direct)].join(",")] as const,
  ].flatMap(([name, value]) => [[name, value] as const, [name.toLowerCase(), value] as const]);
  return shellScript(proxyShell, { SETTINGS: settings.map(([name, value]) => `${name}=${value}`).join("\n") });
}
