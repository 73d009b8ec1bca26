import type { DesignRule } from "../rule.ts";

export const identityConnectivity: DesignRule = {
  id: "identity-connectivity",
  severity: "error",
  requirements: ["R86", "R111", "R112"],
  asks: "A disconnected Azure Stack Hub uses AD FS, because Azure AD needs the Internet.",
  why: "Without the Internet, neither operators nor the cluster's nodes can sign in with Azure AD.",
  *check({ sites }) {
    for (const [index, { name, platform, network }] of sites.entries()) {
      if (platform.kind !== "azure-stack-hub" || platform.identity !== "azure-ad") continue;
      if (platform.connectivity === "disconnected") {
        yield {
          path: ["sites", index, "platform", "identity"],
          message: `${name} is disconnected, but uses Azure AD, which needs the Internet`,
          hint: "Set identity: adfs.",
          related: [{ path: ["sites", index, "platform", "connectivity"], message: "configured here" }],
        };
      } else if (network.egress.allowed === "none") {
        yield {
          path: ["sites", index, "network", "egress", "allowed"],
          message: `the nodes of ${name} sign in with Azure AD, but the site allows no outgoing connections`,
          hint: "Allow connections to login.microsoftonline.com, or use AD FS.",
        };
      }
    }
  },
};
