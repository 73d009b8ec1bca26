import { desiredRole } from "./desired-role.ts";
import { observePrimary, nextPrimaryTransition, writableUntil } from "./primary.ts";
import { nextStandbyTransition } from "./takeover.ts";
import { applyTransition } from "./transitions.ts";

/**
 * The functions that failover safety depends on. They are grouped here so that a test can replace one with a broken version and check that the
 * simulator detects it. Production code always uses these.
 */
export const failoverRules = {
  applyTransition,
  observePrimary,
  nextPrimaryTransition,
  nextStandbyTransition,
  desiredRole,
  writableUntil,
} as const;

export type FailoverRules = typeof failoverRules;
