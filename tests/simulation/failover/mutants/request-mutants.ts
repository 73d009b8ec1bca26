import { agentRules } from "@holdfast/simulator";
import type { AgentRules } from "@holdfast/simulator";
import { without } from "./mutation.ts";
import type { Mutant } from "./mutation.ts";

const rule = "an agent refuses outdated requests";

/** Disables one of the agent's checks, by changing its state so that the check passes. */
const blindTo = (blind: (...of: Parameters<AgentRules["refuse"]>) => Parameters<AgentRules["refuse"]>) => ({
  agent: { refuse: (...of: Parameters<AgentRules["refuse"]>) => agentRules.refuse(...blind(...of)) },
});

export const requestMutants = {
  olderTerm: {
    rule,
    name: "it accepts an older term",
    mutation: blindTo((desired, known, clock) => [
      desired,
      desired.term < known.term ? { ...known, term: desired.term, revision: 0, followedTerm: -1 } : known,
      clock,
    ]),
  },
  lateRequest: {
    rule,
    name: "it accepts an expired lease",
    mutation: blindTo((desired, known, clock) => [without(desired, "writable"), known, clock]),
  },
  promotedWhereItFollowed: {
    rule,
    name: "it becomes primary in a term in which it followed",
    mutation: blindTo((desired, known, clock) => [desired, { ...known, followedTerm: -1 }, clock]),
  },
  resumesAsPrimary: {
    rule: "a restarted primary waits for its controller",
    name: "it is primary again at once",
    mutation: { agent: { resume: (desired) => desired } },
  },
} satisfies Record<string, Mutant>;
