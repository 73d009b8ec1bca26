export { providerOf } from "./provider.ts";
export type { Provider } from "./provider.ts";
export {
  adminKubeconfig,
  deliverySecrets,
  deployerKubeconfig,
  gatewayAddress,
  hubLogin,
  keyVaultName,
  loginOf,
  nodeKey,
  stateIdentity,
  storedIn,
  storedKeys,
  tunnelKey,
  variableName,
  vaultPath,
} from "./secret-plan.ts";
export type { PlannedValue, StoredValue } from "./secret-plan.ts";
