import type { Fleet } from "@holdfast/fleet";

/** Resource group for shared resources in public Azure. */
export function resourceGroupInAzure({ name, traffic }: Fleet): string {
  return traffic.azureTrafficManager?.resourceGroup ?? `${name}-global`;
}
