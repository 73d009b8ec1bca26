export { openPki } from "./pki.ts";
export type { Pki } from "./pki.ts";
export type { KeyPair } from "@holdfast/deploy/x509";
export { renderKubeconfig, writeKubeconfig } from "./kubeconfig.ts";
