export type { SecretsSite, WrittenSecret } from "./site-session.ts";
export { supplySecrets } from "./supply-secrets.ts";
export type { SuppliedSecrets, SupplySecretsOptions } from "./supply-secrets.ts";
export { rotateSecrets } from "./rotation/rotate-secrets.ts";
export type { RotateSecretsOptions } from "./rotation/rotate-secrets.ts";
