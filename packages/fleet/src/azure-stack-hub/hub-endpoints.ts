import type { AzureStackHub } from "../spec/index.ts";

/** URLs have no trailing slash. Names have neither a scheme nor dots at the ends. */
interface HubEndpoints {
  /** Identifies an Azure Stack Hub: `<region>.<suffix>`. */
  readonly hub: string;
  readonly portal: string;
  /** Resource Manager. */
  readonly management: string;
  readonly adminPortal: string;
  readonly adminManagement: string;
  readonly vaultDnsSuffix: string;
  readonly storageSuffix: string;
  /** DNS suffix of VMs. AKS Engine prepends the region. */
  readonly vmDnsSuffix: string;
}

/**
 * Derives the endpoints from `https://portal.<region>.<suffix>`, like aks-engine-azurestack@ff9dfe9 pkg/api/defaults-custom-cloud-profile.go. The
 * two administrator endpoints have well-known names.
 */
export function hubEndpoints({ region, suffix }: Pick<AzureStackHub, "region" | "suffix">): HubEndpoints {
  const hub = `${region}.${suffix}`;
  return {
    hub,
    portal: `https://portal.${hub}`,
    management: `https://management.${hub}`,
    adminPortal: `https://adminportal.${hub}`,
    adminManagement: `https://adminmanagement.${hub}`,
    vaultDnsSuffix: `vault.${hub}`,
    storageSuffix: hub,
    vmDnsSuffix: `cloudapp.${suffix}`,
  };
}

/** Returns the Hub's DNS name for a public address with this label, for example that of a cluster's API server. */
export function publicNameOf({ region, suffix }: Pick<AzureStackHub, "region" | "suffix">, dnsLabel: string): string {
  return `${dnsLabel}.${region}.cloudapp.${suffix}`;
}
