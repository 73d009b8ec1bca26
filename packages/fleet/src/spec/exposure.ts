import type { Component } from "./application.ts";
import type { Traffic } from "./traffic.ts";

/** Returns all host names of the application, which DNS resolves and the certificate includes. */
export function hostsOf({ host, otherHosts = [] }: Pick<Traffic, "host" | "otherHosts">): readonly string[] {
  return [host, ...otherHosts];
}

/** Returns whether users reach the component through the ingress controller. */
export function isBehindIngress({ exposure }: Pick<Component, "exposure">): boolean {
  return exposure !== undefined && exposure.protocol !== "tcp";
}

export function isInZone(host: string, zone: string): boolean {
  return host === zone || host.endsWith(`.${zone}`);
}
