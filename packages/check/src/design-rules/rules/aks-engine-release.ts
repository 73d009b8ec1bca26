import { didYouMean } from "@holdfast/fleet";
import { engineReleaseOf, engineReleases, hubSitesOf } from "@holdfast/fleet/azure-stack-hub";
import type { DesignRule, Violation } from "../rule.ts";

export const aksEngineRelease: DesignRule = {
  id: "aks-engine-release",
  severity: "warning",
  requirements: ["R20", "R125", "R126", "R127"],
  asks: "AKS Engine is a supported release, preferably the newest, and its base image is in the Hub's marketplace.",
  why: "Each release requires its own base image, which contains the security fixes for the nodes. Microsoft supports only the last three releases.",
  example: { broken: "engine: { version: 0.82.2 }", fixed: "engine: { version: 0.85.0 }" },
  *check(fleet) {
    for (const { site, index } of hubSitesOf(fleet)) {
      const violation = problemOf(site.platform.engine.version);
      if (violation !== undefined) {
        yield {
          path: ["sites", index, "platform", "engine", "version"],
          ...violation,
          message: `${site.name}: ${violation.message}`,
        };
      }
    }
  },
};

function problemOf(version: string): Omit<Violation, "path"> | undefined {
  const release = engineReleaseOf(version);
  const [newest] = engineReleases;
  if (newest === undefined || release === newest) return undefined;
  const take = `Use ${newest.version}, and ask the operator to add its image to the marketplace: ${newest.baseImage.name} (${newest.baseImage.version}).`;
  if (release?.assumedFrom !== undefined) {
    return {
      severity: "advice",
      message: `AKS Engine ${version} is newer than this version of holdfast, which treats it as ${release.assumedFrom}`,
      hint: "Check its release notes for the base image and Kubernetes versions, and ask the operator to download the image.",
    };
  }
  if (release === undefined) {
    const known = engineReleases.map((one) => one.version);
    return {
      message: `AKS Engine ${version} can't be checked: holdfast has data for releases ${String(known.at(-1))} to ${newest.version}`,
      hint: didYouMean(version, known) ?? take,
    };
  }
  if (!release.supported) {
    const supported = engineReleases.filter((one) => one.supported).map((one) => one.version);
    return {
      message: `AKS Engine ${version} is no longer supported by Microsoft, which supports ${supported.join(", ")}`,
      hint: take,
    };
  }
  return {
    severity: "advice",
    message: `AKS Engine ${version} uses the base image ${release.baseImage.version}, which lacks the security fixes in ${newest.baseImage.version} (AKS Engine ${newest.version})`,
    hint: take,
  };
}
