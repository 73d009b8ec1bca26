export { canonicalJson } from "./canonical-json.ts";
export type { StoredControllerConfig } from "./controller-config.ts";
export type { OperatorRequest, PossibleLoss } from "./operator-request.ts";
export { revisionSource } from "./revision.ts";
export type { Revision } from "./revision.ts";
export { storedFleet } from "./stored-fleet.ts";
