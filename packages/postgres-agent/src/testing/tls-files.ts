import { createPrivateKey } from "node:crypto";
import { createCertificate } from "@holdfast/deploy/x509";
import type { TlsFiles } from "../config/tls.ts";

/** Creates a server certificate for these names, with its own certificate authority. */
export function makeTlsFiles(names: readonly string[] = ["localhost"]): TlsFiles {
  const valid = { notBefore: Date.now() - 60_000, notAfter: Date.now() + 3_600_000 };
  const subject = [["CN", "test"]] as const;
  const authority = createCertificate({ ...valid, subject, usage: "authority" });
  const issuer = { subject, key: createPrivateKey(authority.privateKey) };
  const server = createCertificate({ ...valid, subject, usage: "server", alternativeNames: names, issuer });
  return { certificate: server.certificate, key: server.privateKey, authorities: authority.certificate };
}

/** Returns the environment variables from which the agent reads these files. */
export function tlsEnvironment({ certificate, key, authorities }: TlsFiles) {
  return { TLS_CERTIFICATE: certificate, TLS_KEY: key, TLS_AUTHORITIES: authorities };
}
