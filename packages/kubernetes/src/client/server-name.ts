import { checkServerIdentity, connect } from "node:tls";
import type { PeerCertificate } from "node:tls";
import { isIP } from "node:net";
import { NAME_IN_EVERY_CLUSTER } from "@holdfast/fleet/contacts";

const ANSWER_MS = 3_000;

/**
 * Returns the name to verify the certificate of `server` against, or undefined to use its address. Existing certificates often lack the
 * address that other sites use, and replacing them requires an API server restart. Either way, the cluster's own CA (PEM in base64) must have
 * signed the certificate.
 */
export async function chooseServerName(
  server: string,
  certificateAuthority: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  const { hostname, port } = new URL(server);
  const host = hostname.replace(/^\[|\]$/g, "");
  const ca = Buffer.from(certificateAuthority, "base64");
  const certificate = await certificateAt({ host, port: Number(port || 443), ca }, signal);
  // The address may be reachable only from the sites. The name is then the safer choice.
  if (certificate === undefined) return NAME_IN_EVERY_CLUSTER;
  return checkServerIdentity(host, certificate) === undefined ? undefined : NAME_IN_EVERY_CLUSTER;
}

interface Address {
  readonly host: string;
  readonly port: number;
  readonly ca: Buffer;
}

/** Fetches the certificate and verifies its signature, without sending a request. */
function certificateAt({ host, port, ca }: Address, signal: AbortSignal): Promise<PeerCertificate | undefined> {
  return new Promise((resolve) => {
    const socket = connect({
      host,
      port,
      ca,
      ...(isIP(host) === 0 ? { servername: host } : {}),
      checkServerIdentity: () => undefined,
    });
    const end = (certificate?: PeerCertificate): void => {
      signal.removeEventListener("abort", stop);
      socket.destroy();
      resolve(certificate);
    };
    const stop = (): void => end();
    signal.addEventListener("abort", stop, { once: true });
    socket.setTimeout(ANSWER_MS, stop);
    socket.once("secureConnect", () => end(socket.getPeerCertificate()));
    socket.on("error", stop);
  });
}
