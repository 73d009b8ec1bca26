import { renameSync, writeFileSync } from "node:fs";
import type { KeyPair } from "@holdfast/deploy/x509";

export interface Kubeconfig {
  readonly cluster: string;
  readonly user: string;
  /** For example `https://127.21.0.1:6443`. */
  readonly server: string;
  /** The CA certificate, in PEM. */
  readonly authorityCertificate: string;
  readonly credential: { readonly certificate: KeyPair } | { readonly token: string };
  readonly namespace?: string;
}

/**
 * Renders a self-contained kubeconfig as JSON, with embedded certificates. The names of the context and
 * the user include the cluster's name, so that several files can be merged (`KUBECONFIG=a:b`).
 */
export function renderKubeconfig(config: Kubeconfig): string {
  const base64 = (text: string): string => Buffer.from(text).toString("base64");
  const userName = `${config.user}@${config.cluster}`;
  const user =
    "token" in config.credential
      ? { token: config.credential.token }
      : {
          "client-certificate-data": base64(config.credential.certificate.certificate),
          "client-key-data": base64(config.credential.certificate.privateKey),
        };
  const kubeconfig = {
    apiVersion: "v1",
    kind: "Config",
    clusters: [
      {
        name: config.cluster,
        cluster: { server: config.server, "certificate-authority-data": base64(config.authorityCertificate) },
      },
    ],
    users: [{ name: userName, user }],
    contexts: [
      {
        name: config.cluster,
        context: {
          cluster: config.cluster,
          user: userName,
          ...(config.namespace === undefined ? {} : { namespace: config.namespace }),
        },
      },
    ],
    "current-context": config.cluster,
  };
  return `${JSON.stringify(kubeconfig, null, 2)}\n`;
}

/** Writes the file atomically, readable only by its owner. */
export function writeKubeconfig(file: string, config: Kubeconfig): void {
  const aside = `${file}.new`;
  writeFileSync(aside, renderKubeconfig(config), { mode: 0o600 });
  renameSync(aside, file);
}
