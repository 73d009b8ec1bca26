import { hubSitesOf } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule } from "../rule.ts";

export const clusterCredential: DesignRule = {
  id: "cluster-credential",
  severity: "error",
  requirements: ["R86", "R121"],
  asks: "A site where AKS Engine signs in with a certificate has a separate credential for the cluster in a Key Vault.",
  why: "The cluster itself signs in to the Hub with a secret. If AKS Engine uses a certificate, there is no secret to reuse, and deploy.sh stops.",
  example: {
    broken: "servicePrincipal: {}",
    fixed: "servicePrincipal:\n  keyVaultSecret: { vault: ratings-east-kv, name: aks-engine }",
  },
  *check(fleet) {
    for (const { site, index } of hubSitesOf(fleet)) {
      const { authentication, servicePrincipal } = site.platform;
      if (authentication !== "client-certificate" || servicePrincipal.keyVaultSecret !== undefined) continue;
      const path = ["sites", index, "platform"];
      yield {
        path: [...path, "servicePrincipal"],
        message: `${site.name} signs in with a certificate, but has no credential for the cluster itself`,
        hint: "Add servicePrincipal.keyVaultSecret: { vault: ..., name: ... }, or use authentication: client-secret.",
        related: [{ path: [...path, "authentication"], message: "the certificate is configured here" }],
      };
    }
  },
};
