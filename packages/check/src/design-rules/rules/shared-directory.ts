import type { DesignRule } from "../rule.ts";

export const sharedDirectory: DesignRule = {
  id: "shared-directory",
  severity: "advice",
  requirements: ["R86", "R87", "R113", "R117"],
  asks: "All Hubs use the same directory, and each cluster can also be accessed without it.",
  why: "Groups can't have members from two directories. But if the shared directory fails, operators can't sign in anywhere, so they need a fallback such as an SSH key.",
  example: { broken: "identity: adfs", fixed: "identity: azure-ad" },
  *check({ sites }) {
    const hubs = sites.flatMap((site, index) =>
      site.platform.kind === "azure-stack-hub" ? [{ ...site, platform: site.platform, index }] : [],
    );
    const [first] = hubs;
    if (first === undefined) return;
    for (const { name, platform, index } of hubs) {
      if (platform.identity === first.platform.identity) continue;
      yield {
        path: ["sites", index, "platform", "identity"],
        severity: "warning",
        message: `${name} uses ${platform.identity} but ${first.name} uses ${first.platform.identity}, so a group can't have a role on both`,
        hint: "Use the same identity provider for all Hubs, or accept that you have to manage two sets of groups.",
        related: [{ path: ["sites", first.index, "platform", "identity"], message: "the other identity provider" }],
      };
    }
    if (hubs.length > 1 && hubs.every((hub) => hub.platform.identity === "azure-ad" && hub.cluster === undefined)) {
      yield {
        path: ["sites", first.index, "platform", "identity"],
        message:
          "operators lose access to all clusters if Azure AD fails, because the file has no other way to sign in",
        hint: "Add `cluster` with an SSH key to each site, and store an administrator's kubeconfig of each cluster in a safe place.",
      };
    }
  },
};
