export { createCertificate } from "./certificate.ts";
export type { KeyPair, Subject } from "./certificate.ts";
