import { FLEET_LABEL } from "@holdfast/fleet/cluster-objects";
import type { Contact, ContactProblem } from "@holdfast/fleet/contacts";
import type { ClusterCheck, Violation } from "../cluster-check.ts";

const PARTS: Readonly<Record<Contact["part"], string>> = {
  "kubernetes-api": "Kubernetes API",
  database: "database",
  backups: "backup service",
  ingress: "ingress",
};

export const siteConnections: ClusterCheck = {
  id: "site-connections",
  severity: "error",
  asks: "Pods at each site can connect to the Kubernetes API, databases and ingress of the other sites, and the certificates match the addresses.",
  why: "A site that can't reach the other API servers can't get a majority of votes. The problem stays hidden until another site fails and writes stop.",
  *evaluate({ contacts, contactProblem, member, kubectl }, fleet, others) {
    if (contactProblem !== undefined) {
      yield {
        severity: "warning",
        message: `the connections to other sites were not tested, because the test pod could not run (${contactProblem})`,
        hint: `It uses the image holdfast-controller from ${fleet.registry.server}, like the deployment. Check whether nodes can pull it: ${kubectl} get events --all-namespaces --field-selector type=Warning`,
      };
    }
    const runsFleet = (site: string) =>
      others
        .find((other) => other.member.name === site)
        ?.objects.pods?.some(({ metadata }) => metadata.labels?.[FLEET_LABEL] === fleet.name) === true;
    for (const contact of contacts ?? []) {
      const { to, part, address, problem } = contact;
      // Before the first deployment, these ports aren't open yet.
      if (problem === undefined || (problem.kind === "closed" && part !== "kubernetes-api" && !runsFleet(to))) continue;
      const index = fleet.sites.findIndex(({ name }) => name === to);
      const key = part === "kubernetes-api" ? "kubernetesApi" : part === "ingress" ? "ingress" : "dataHost";
      yield {
        message: `pods can't connect to the ${PARTS[part]} at ${to} (${address}): ${problem.text}`,
        ...repair(contact, problem, member.name),
        path: [...(index < 0 ? ["witness"] : ["sites", index]), "addresses", "peering", key],
      };
    }
  },
};

function repair({ to, address, part }: Contact, { kind }: ContactProblem, from: string): Pick<Violation, "hint"> {
  const host = address.replace(/:\d+$/, "");
  switch (kind) {
    case "certificate-name":
      return {
        hint:
          part === "kubernetes-api"
            ? `Add ${host} to the certificate of ${to}'s API server: kubeadm: certSANs in ClusterConfiguration, then \`kubeadm init phase certs apiserver\`; RKE2 and K3s: tls-san; Talos: cluster.apiServer.certSANs.`
            : `Use a certificate that is valid for ${host}.`,
      };
    case "certificate-date":
      return {
        hint:
          part === "kubernetes-api"
            ? `Renew the certificates of ${to}'s control plane, with kubeadm: \`kubeadm certs renew all\`.`
            : `Renew the certificate at ${to}.`,
      };
    case "certificate-authority":
      return {
        hint: `A server other than ${to}'s API server responds at ${address}: another cluster, or a proxy that terminates TLS. Correct the address, or configure the proxy to pass TLS through.`,
      };
    case "closed":
      return { hint: `Check the address and port, and whether the service is running: holdfast status` };
    case "name-not-found":
      return { hint: `Make sure that the DNS server of ${from}'s cluster resolves ${host}, or use an IP address.` };
    case "timeout":
      return { hint: `Check the firewall and the route from ${from}'s nodes to ${address}.` };
    case "login":
      return { hint: "Renew the logins between the sites: holdfast rotate --only logins" };
    case "other":
      return { hint: `Test the connection from a node of ${from}: curl -vk https://${address}` };
  }
}
