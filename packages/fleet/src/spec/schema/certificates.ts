import * as z from "zod";
import * as s from "./scalars.ts";

const LETS_ENCRYPT = "https://acme-v02.api.letsencrypt.org/directory";

const email = () => s.mail().meta({ description: "Email address for notifications from the certificate authority." });
const server = () =>
  s
    .url("https")
    .prefault(LETS_ENCRYPT)
    .meta({ description: "ACME directory of the certificate authority; default: Let's Encrypt." });

const http01 = z.strictObject({ kind: z.literal("http-01"), email: email(), server: server() }).meta({
  id: "Http01Solver",
  description:
    "The certificate authority fetches a file from the host, so the site must be reachable from the Internet on port 80.",
});
const dns01 = z
  .strictObject({
    kind: z.literal("dns-01"),
    email: email(),
    server: server(),
    provider: s.choice(["azure-dns", "rfc2136"]).meta({ description: "DNS provider of the zone for the records." }),
    secret: s.objectName().meta({ description: "Kubernetes Secret with credentials for changing the zone." }),
    zone: s.dnsName().exactOptional().meta({
      description:
        "Zone for the records. Default: `traffic.zone`; with `holdfast-dns`, its parent zone, because the sites' DNS servers don't support updates. They redirect `_acme-challenge.<host>` to `_acme-challenge.<host>.<zone>`.",
    }),
    nameserver: s.hostPort().exactOptional().meta({ description: "For rfc2136: the server that accepts updates." }),
  })
  .meta({
    id: "Dns01Solver",
    description: "The certificate authority checks a DNS record, so the site doesn't have to be reachable.",
  });
const privateCa = z
  .strictObject({
    kind: z.literal("private-ca"),
    secret: s.objectName().meta({ description: "Kubernetes Secret with the certificate and key of the authority." }),
  })
  .meta({ id: "PrivateCa", description: "Your own certificate authority. Each site needs its key." });

/** How cert-manager proves control of the host name. */
export const certificateSolver = z.discriminatedUnion("kind", [http01, dns01, privateCa]).meta({
  description: "How certificates are requested. If you omit it, create the ClusterIssuer yourself.",
});
