import type { ClusterCheck } from "../cluster-check.ts";

export const certificateIssuer: ClusterCheck = {
  id: "certificate-issuer",
  severity: "error",
  asks: "The ClusterIssuer in the fleet file exists and is ready.",
  why: "Without it, no certificates are issued, and browsers reject the site.",
  *evaluate({ member, objects, kubectl }, { traffic: { tls } }) {
    const { clusterIssuers, definitions } = objects;
    // If cert-manager is missing, `custom-resources` reports it.
    const hasCertManager = definitions?.some(({ spec }) => spec.group === "cert-manager.io") === true;
    if (tls.kind !== "cert-manager" || member.role === "witness" || !hasCertManager || clusterIssuers === undefined)
      return;
    const issuer = clusterIssuers.find(({ metadata }) => metadata.name === tls.issuer);
    const path = ["traffic", "tls", "issuer"];
    if (issuer === undefined) {
      yield {
        path,
        message: `no certificates can be issued, because the ClusterIssuer "${tls.issuer}" doesn't exist`,
        hint: `Create it. If the fleet file has a solver, \`holdfast render\` writes the ClusterIssuer to helm/${member.name}/platform/cert-manager.`,
      };
      return;
    }
    const ready = issuer.status?.conditions?.find(({ type }) => type === "Ready");
    if (ready?.status === "True") return;
    yield {
      path,
      message: `the ClusterIssuer "${tls.issuer}" isn't ready${ready?.message === undefined ? "" : `: ${ready.message}`}`,
      hint: `Show the reason: ${kubectl} describe clusterissuer ${tls.issuer}`,
    };
  },
};
