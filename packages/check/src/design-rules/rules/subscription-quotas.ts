import { defaultQuotas, quotaDemand, subscriptionsOf } from "@holdfast/fleet/azure-stack-hub";
import type { QuotaDemand, QuotaName, Subscription } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule, Violation } from "../rule.ts";

const WORDS: Readonly<Record<QuotaName, string>> = {
  virtualMachines: "virtual machines",
  cores: "cores",
  availabilitySets: "availability sets",
  networkInterfaces: "network interfaces",
  publicAddresses: "public addresses",
  loadBalancers: "load balancers",
  vpnGateways: "VPN gateways",
  vpnConnections: "VPN connections",
  managedDiskGiB: "GiB of managed disks",
};

export const subscriptionQuotas: DesignRule = {
  id: "subscription-quotas",
  severity: "error",
  requirements: ["R42", "R49", "R56", "R91"],
  asks: "The quotas of a subscription are enough for all its clusters, including the extra worker during upgrades and the etcd disks.",
  why: "A deployment that exceeds a quota fails half-way. An upgrade that can't add its extra worker doesn't start, so security fixes are delayed.",
  example: { broken: "managedDiskGiB: 1024", fixed: "managedDiskGiB: 2048" },
  *check(fleet) {
    for (const subscription of subscriptionsOf(fleet)) {
      const demands = quotaDemand(fleet, subscription);
      for (const [quota, demand] of Object.entries(demands) as [QuotaName, QuotaDemand][]) {
        const violation = checkQuota(subscription, quota, demand);
        if (violation !== undefined) yield violation;
      }
    }
  },
};

function checkQuota(subscription: Subscription, quota: QuotaName, demand: QuotaDemand): Violation | undefined {
  const stated = lowestQuota(subscription, quota);
  const limit = stated?.limit ?? defaultQuotas[quota];
  if (demand.needed <= limit) return undefined;
  const { name, hub, sites } = subscription;
  const needs = `the subscription ${name} on ${hub} needs ${demand.needed} ${WORDS[quota]}: ${demand.parts.map(({ what, amount }) => `${amount} for ${what}`).join(", ")}`;
  const index = stated?.index ?? sites[0]?.index ?? 0;
  if (stated === undefined) {
    return {
      path: ["sites", index, "quotas"],
      severity: "warning",
      message: `${needs}. The default quota of a Hub is ${limit}`,
      hint: `Ask the operator for a quota of ${demand.needed}, and set quotas.${quota} to the actual value. A change can take two hours.`,
    };
  }
  return {
    path: ["sites", index, "quotas", quota],
    message: `${needs}. Its quota is ${limit}`,
    hint: `Ask the operator for a quota of ${demand.needed}${quota === "managedDiskGiB" ? ", use a smaller etcdDiskGiB," : ""} or move a cluster to another subscription.`,
  };
}

/** Returns the lowest value if several sites of a subscription set the same quota. */
function lowestQuota({ sites }: Subscription, quota: QuotaName): { limit: number; index: number } | undefined {
  let least: { limit: number; index: number } | undefined;
  for (const { site, index } of sites) {
    const limit = site.quotas[quota];
    if (limit !== undefined && (least === undefined || limit < least.limit)) least = { limit, index };
  }
  return least;
}
