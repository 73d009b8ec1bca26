import { reasonToRefuse, nextFencingState, withoutLease } from "@holdfast/postgres-agent/fencing-rules";
import { mustSetAside, newestWritesAsPrimary } from "@holdfast/postgres-agent/newest-writes";
import { admitsApplication, awaitedBy, plan } from "@holdfast/postgres-agent/plan";

/** The agent's decisions, as used in production. They are grouped here so that a test can replace one with a broken version. */
export const agentRules = {
  refuse: reasonToRefuse,
  remember: nextFencingState,
  resume: withoutLease,
  plan,
  awaitedBy,
  admitsApplication,
  newestWritesAsPrimary,
  mustSetAside,
} as const;

export type AgentRules = typeof agentRules;
