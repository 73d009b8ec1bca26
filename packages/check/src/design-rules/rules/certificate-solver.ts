import type { CertificateSolver, Dns01Solver, Fleet } from "@holdfast/fleet";
import { endpointOfUrl, isBelow } from "../hosts.ts";
import type { DesignRule, Path, Violation } from "../rule.ts";

const PUBLIC_AUTHORITIES = ["letsencrypt.org", "zerossl.com", "pki.goog", "buypass.com", "sectigo.com"];
const SOLVER: Path = ["traffic", "tls", "solver"];

export const certificateSolver: DesignRule = {
  id: "certificate-solver",
  severity: "error",
  requirements: ["R12", "R37", "R106"],
  asks: "Every site can request and renew certificates. This needs DNS-01 if sites share a host name or aren't reachable from the Internet.",
  why: "With HTTP-01, the certificate authority connects to the host name, and DNS may send it to a site that didn't request the certificate. The problem often first appears at renewal, after sixty days.",
  example: {
    broken: "solver: { kind: http-01, email: hostmaster@contoso.com }",
    fixed: "solver: { kind: dns-01, provider: azure-dns, email: hostmaster@contoso.com, secret: azure-dns }",
  },
  *check(fleet) {
    const { tls } = fleet.traffic;
    if (tls.kind === "none") yield* checkPlain(fleet);
    if (tls.kind !== "cert-manager" || tls.solver === undefined) return;
    const { solver } = tls;
    if (solver.kind === "private-ca") {
      const open = fleet.sites.find((site) => site.network.internet.application);
      if (open !== undefined) {
        yield {
          path: [...SOLVER, "kind"],
          severity: "warning",
          message: `users on the Internet reach ${open.name}, but their browsers don't trust a private certificate authority`,
          hint: "Use kind: dns-01 with a public certificate authority.",
        };
      }
      return;
    }
    if (solver.kind === "http-01") yield* checkHttp01(fleet, solver);
    if (solver.kind === "dns-01") yield* checkDns01(fleet, solver);
  },
};

type AcmeSolver = Exclude<CertificateSolver, { kind: "private-ca" }>;

function isPublic({ server }: AcmeSolver): boolean {
  const { host } = endpointOfUrl(server);
  return PUBLIC_AUTHORITIES.some((domain) => isBelow(host, domain));
}

function* checkHttp01({ sites, traffic }: Fleet, solver: AcmeSolver): Iterable<Violation> {
  if (sites.length > 1) {
    yield {
      path: [...SOLVER, "kind"],
      message: `certificates can't be renewed reliably: ${sites.length} sites share ${traffic.host}, and the HTTP challenge may reach a site that didn't request the certificate`,
      hint: "Use kind: dns-01",
    };
    return;
  }
  const closed = sites.find((site) => !site.network.internet.application);
  if (closed !== undefined && isPublic(solver)) {
    yield {
      path: [...SOLVER, "kind"],
      message: `${closed.name} can't get certificates by HTTP-01, because it isn't reachable from the Internet`,
      hint: "Use kind: dns-01, or a private certificate authority.",
    };
  }
}

/** The sites' DNS servers get their records from the fleet file and don't support updates. */
function* checkDns01({ traffic }: Fleet, { zone }: Dns01Solver): Iterable<Violation> {
  if (traffic.provider !== "holdfast-dns") return;
  const isOurs = isBelow(zone, traffic.zone);
  if (!isOurs && zone.includes(".")) return;
  yield {
    path: SOLVER,
    message: isOurs
      ? `cert-manager can't create records in ${zone}: holdfast's DNS servers don't support updates`
      : `cert-manager can't create records in ${zone}, because it is a top-level domain`,
    hint: "Set `zone` to a zone at your DNS provider. The sites' DNS servers redirect the certificate authority there.",
  };
}

function* checkPlain({ sites, stores }: Fleet): Iterable<Violation> {
  const personal = stores.find((store) => store.personalData);
  const open = sites.find((site) => site.network.internet.application);
  if (open === undefined) return;
  yield {
    path: ["traffic", "tls", "kind"],
    severity: personal === undefined ? "warning" : "error",
    message: `users on the Internet reach ${open.name} without TLS${personal === undefined ? "" : `, and ${personal.name} contains personal data`}`,
    hint: "Use tls: { kind: cert-manager, issuer: ... } or { kind: secret, secret: ... }",
  };
}
