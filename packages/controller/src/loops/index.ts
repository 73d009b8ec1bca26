export { parseControllerConfig } from "./config.ts";
export type { ControllerConfig } from "./config.ts";
export { Controller } from "./controller.ts";
export { rebuildRegister } from "./register/rebuild-register.ts";
export { readStoredStatus } from "./status-reporter.ts";
export { StoreReconciler } from "./store/store-reconciler.ts";
