export { findLeaseProblem } from "./lease-problem.ts";
export { durabilityOf, firstLease, isInSync, isNewer, versionOf } from "./lease.ts";
export type { Lease, LeasePolicy } from "./lease.ts";
export { isSteppingDown, desiredRole } from "./desired-role.ts";
export type { DesiredRole } from "./desired-role.ts";
export { withCurrentTtl } from "./adaptive-ttl.ts";
export {
  observePrimary,
  nextPrimaryTransition,
  recordExpiry,
  recordRenewal,
  initialPrimaryMemory,
  isDownWithoutStandby,
} from "./primary.ts";
export type { PrimaryMemory } from "./primary.ts";
export { rebuiltLease } from "./rebuild.ts";
export { progressAfterRemoval, evaluateRequest, requestProgress } from "./requests.ts";
export type { RequestResult, RequestContext, RequestStep } from "./requests.ts";
export { failoverRules } from "./rules.ts";
export type { FailoverRules } from "./rules.ts";
export { failoverSettings } from "./settings.ts";
export type { FailoverSettings } from "./settings.ts";
export { candidatesOf, nextStandbyTransition, takeoverDelayMs, trackLease } from "./takeover.ts";
export type { LeaseAge } from "./takeover.ts";
export { REPLY_TIMEOUT_MS } from "./standby-watch.ts";
export { applyTransition } from "./transitions.ts";
export type { Transition } from "./transitions.ts";
