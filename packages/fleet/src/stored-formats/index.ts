export type { StoredControllerConfig } from "./controller-config.ts";
export type { OperatorRequest, PossibleLoss } from "./operator-request.ts";
export { revisionSource } from "./revision.ts";
export type { Revision } from "./revision.ts";
export { storedFleet } from "./stored-fleet.ts";
export { currentRole, newestReport } from "./newest-report.ts";
export type { StoreReport } from "./newest-report.ts";
export type {
  KeptStatus,
  ReplicaSetMember,
  SiteStatus,
  StoreStatus,
  SiteVerdict,
  VoterContact,
} from "./site-status.ts";
export { reportedAt, SILENT_AFTER_MS, statusConfigMap, statusIn, statusKey } from "./site-status.ts";
export { parseStoreRequest, REQUEST_LABEL, requestConfigMap, requestKeys } from "./store-request.ts";
export type { StoreAnswer, StoreRequest } from "./store-request.ts";
