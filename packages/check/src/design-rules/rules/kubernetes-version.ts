import { deploysKubernetes, engineReleaseOf, hubSitesOf } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule } from "../rule.ts";

export const kubernetesVersion: DesignRule = {
  id: "kubernetes-version",
  severity: "error",
  requirements: ["R20", "R124", "R125"],
  asks: "The site's release of AKS Engine supports the Kubernetes version on Azure Stack Hub.",
  why: "Each release supports two or three versions, and refuses to deploy any other.",
  example: { broken: "kubernetesVersion: 1.34.9", fixed: "kubernetesVersion: 1.34.4" },
  *check(fleet) {
    for (const { site, index } of hubSitesOf(fleet)) {
      const { kubernetesVersion: version } = site.cluster;
      const release = engineReleaseOf(site.platform.engine.version);
      const deploys = release === undefined || deploysKubernetes(release, version);
      if (release === undefined || deploys === true) continue;
      const deployable = release.kubernetesVersions.join(", ");
      if (deploys === undefined) {
        yield {
          path: ["sites", index, "cluster", "kubernetesVersion"],
          severity: "warning",
          message: `AKS Engine ${release.version} is newer than this version of holdfast, so it is unknown whether it supports Kubernetes ${version} at ${site.name}; ${String(release.assumedFrom)} supports ${deployable}`,
          hint: `To list the supported versions, run: aks-engine-azurestack get-versions --azure-env AzureStackCloud`,
        };
        continue;
      }
      yield {
        path: ["sites", index, "cluster", "kubernetesVersion"],
        message: `AKS Engine ${release.version} doesn't support Kubernetes ${version} at ${site.name}, only ${deployable}`,
        hint: `Use one of ${deployable}. Upgrade an older cluster one minor version at a time, each with a release that supports it.`,
        related: [
          { path: ["sites", index, "platform", "engine", "version"], message: "the release is configured here" },
        ],
      };
    }
  },
};
