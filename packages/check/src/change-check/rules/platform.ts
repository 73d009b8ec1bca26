import type { AzureStackHub } from "@holdfast/fleet";
import type { ChangeRule } from "../change-rule.ts";
import { keptSites } from "../kept.ts";
import { compareVersions } from "../versions.ts";

/** Properties of a Hub or its cluster that can't be changed, with their description. */
const fixed: readonly (readonly [key: "portalUrl" | "identity" | "subscription" | "resourceGroup", what: string])[] = [
  ["portalUrl", "runs on the Hub"],
  ["identity", "is on a Hub whose identity provider is"],
  ["subscription", "was deployed into the subscription"],
  ["resourceGroup", "was deployed into the resource group"],
];

export const changePlatform: ChangeRule = {
  id: "change-platform",
  severity: "error",
  requirements: ["R111", "R140"],
  asks: "The Hub, identity provider, subscription and resource group of a site don't change.",
  why: "They are fixed when the Hub or the cluster is deployed. Changing them would create a new, empty cluster.",
  *check(change) {
    for (const { before, after, beforePath, afterPath } of keptSites(change)) {
      const [from, to] = [before.platform, after.platform];
      const hint = `Add a new site with another name, wait until it has caught up, then remove ${before.name}.`;
      if (from.kind !== "azure-stack-hub" || to.kind !== "azure-stack-hub") {
        if (from.kind === to.kind) continue;
        yield {
          path: [...afterPath, "platform", "kind"],
          before: [...beforePath, "platform", "kind"],
          message: `the platform of ${before.name} can't change from ${from.kind} to ${to.kind}`,
          hint,
        };
        continue;
      }
      for (const [key, what] of fixed) {
        if (from[key] === to[key]) continue;
        yield {
          path: [...afterPath, "platform", key],
          before: [...beforePath, "platform", key],
          message: `${before.name} ${what} ${from[key]}, which can't change to ${to[key]}`,
          hint: key === "identity" ? "Keep the value: it is chosen when a Hub is installed." : hint,
        };
      }
    }
  },
};

export const changeEngineVersion: ChangeRule = {
  id: "change-engine-version",
  severity: "error",
  requirements: ["R125", "R126"],
  asks: "AKS Engine is only upgraded to later releases.",
  why: "An older release can't read the API model of a newer one, and needs a different base image.",
  *check(change) {
    for (const { before, after, beforePath, afterPath } of keptSites(change)) {
      const [from, to] = [engineOf(before.platform), engineOf(after.platform)];
      if (from === undefined || to === undefined || compareVersions(to, from) >= 0) continue;
      yield {
        path: [...afterPath, "platform", "engine", "version"],
        before: [...beforePath, "platform", "engine", "version"],
        message: `AKS Engine can't be downgraded: the cluster of ${before.name} was deployed with ${from}, and ${to} is older`,
        hint: `Keep ${from}, or use a later release.`,
      };
    }
  },
};

function engineOf(platform: { readonly kind: string; readonly engine?: AzureStackHub["engine"] }): string | undefined {
  return platform.engine?.version;
}
