import { hubEndpoints } from "@holdfast/fleet/azure-stack-hub";
import { endpointOfUrl, isBelow } from "../hosts.ts";
import type { DesignRule } from "../rule.ts";

/** Registries in public Azure. The credential provider that AKS Engine installs signs in to them with the cluster's identity. */
const AZURE_REGISTRIES = ["azurecr.io", "azurecr.cn", "azurecr.de", "azurecr.us"];

export const adfsIdentity: DesignRule = {
  id: "adfs-identity",
  severity: "error",
  requirements: ["R25", "R86", "R112"],
  asks: "A Hub with AD FS signs in with a certificate, and pulls images from Azure with a pull secret.",
  why: "AD FS has only the service principals that its operator created, usually with a certificate. A registry in Azure doesn't accept AD FS identities.",
  example: { broken: "authentication: client-secret", fixed: "authentication: client-certificate" },
  *check({ sites, registry }) {
    const { host } = endpointOfUrl(registry.server);
    const inAzure = registry.kind === "azure-container-registry" || AZURE_REGISTRIES.some((one) => isBelow(host, one));
    for (const [index, { name, platform }] of sites.entries()) {
      if (platform.kind !== "azure-stack-hub" || platform.identity !== "adfs") continue;
      const path = ["sites", index, "platform"];
      const onThisHub = isBelow(host, hubEndpoints(platform).storageSuffix);
      if (platform.authentication === "client-secret") {
        yield {
          path: [...path, "authentication"],
          severity: "warning",
          message: `${name} signs in to AD FS with a secret, but the operator's service principals use certificates`,
          hint: "Use authentication: client-certificate, unless the operator gave you a secret.",
          related: [{ path: [...path, "identity"], message: "AD FS is configured here" }],
        };
      }
      if (inAzure && !onThisHub && registry.pullSecret === undefined) {
        yield {
          path: ["registry", "server"],
          message: `the nodes of ${name} can't pull images: their AD FS identity isn't valid at ${host}`,
          hint: "Set registry.pullSecret to the name of a Kubernetes Secret with a token for the registry.",
          related: [{ path: [...path, "identity"], message: "AD FS is configured here" }],
        };
      }
    }
  },
};
