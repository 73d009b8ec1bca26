import { describe, expect, it } from "vitest";
import { agentMutants } from "./mutants/agent-mutants.ts";
import { electionMutants } from "./mutants/election-mutants.ts";
import { findAnyViolation, findHarm } from "./mutants/find-violation.ts";
import { leaseMutants } from "./mutants/lease-mutants.ts";
import type { Mutant } from "./mutants/mutation.ts";
import { requestMutants } from "./mutants/request-mutants.ts";
import { plans } from "./mutants/plans.ts";
import type { Plan } from "./mutants/plans.ts";
import { quorumMutants } from "./mutants/quorum-mutants.ts";
import { syncSetMutants } from "./mutants/sync-set-mutants.ts";

/**
 * Checks that each rule of the protocol is necessary, and that the simulator detects a broken one. Each mutant breaks one rule of the production
 * program, which itself passes the same runs. The reporter's annotations show in which run a mutant was detected.
 * An agent that accepts an older revision needs longer delays than these runs have, so that mutant is in failover/src/lease/promises.test.ts.
 */

/** `likely`: the run in which a rare violation was found before. The search starts there. */
type Case = readonly [Mutant, Plan, runs: number, likely?: number];

/** The limits are up to three times the number of runs needed today, because changes of the programs also change the runs of a seed. */
const found: readonly Case[] = [
  [leaseMutants.noDeadline, plans.mutePrimary, 5],
  [leaseMutants.lateDeadline, plans.mutePrimary, 5],
  [leaseMutants.endOfRound, plans.slowRound, 80],
  [leaseMutants.extendedByRepetition, plans.mutePrimary, 5],
  [leaseMutants.longerTtlIgnored, plans.slowThenCutOff, 5],
  [leaseMutants.aloneTtlIgnored, plans.forcedWhileAlone, 3],
  [leaseMutants.shortenedAtOnce, plans.lostWhileShortening, 60, 14],
  [leaseMutants.writableAfterAbdication, plans.recoversTooLate, 100, 28],
  [agentMutants.notStopped, plans.mutePrimary, 5],
  [agentMutants.fencedServesReads, plans.mutePrimary, 5],
  [agentMutants.readsBeforeFollowing, plans.returnsWithoutLink, 5],
  [agentMutants.readsBeforePromotion, plans.mutePrimary, 20],
  [agentMutants.listForgotten, plans.promotedAgain, 100, 32],
  [agentMutants.neverSetAside, plans.forcedWhileAlone, 3],
  [agentMutants.droppedStillCounts, plans.forcedWhileAlone, 3],
  [agentMutants.anyStandbyCounts, plans.forcedPastStandby, 3],
  [syncSetMutants.waitsForNobody, plans.lostBehindSlowLink, 5],
  [syncSetMutants.waitsForOne, plans.lostBehindSlowLink, 5],
  [syncSetMutants.joinsAtOnce, plans.lostWhileJoining, 15],
  [syncSetMutants.markBeforeWaiting, plans.cutWhileJoining, 40],
  [syncSetMutants.noMark, plans.lostWhileJoining, 1000, 696],
  [syncSetMutants.noSettling, plans.cutWhileJoining, 60],
  [syncSetMutants.markFromBefore, plans.lostWhileJoining, 40],
  [syncSetMutants.stopsWaitingFirst, plans.cutOffInSteps, 20],
  [syncSetMutants.keptInRegister, plans.lostAlone, 5],
  [syncSetMutants.joiningIsElectable, plans.lostWhileJoining, 15],
  [syncSetMutants.aloneIsFollowed, plans.lostAlone, 5],
  [electionMutants.momentUnchecked, plans.deafStandby, 40],
  [electionMutants.tooSoon, plans.hangingController, 60],
  [electionMutants.anyTargetWins, plans.switchoverWhenCut, 5],
  [requestMutants.resumesAsPrimary, plans.returnsCutOff, 5],
  [quorumMutants.neither, plans.witnessForgets, 400, 213],
  [quorumMutants.ballotsIgnored, plans.race, 150],
  [quorumMutants.silenceIsConsent, plans.mutePrimary, 10],
];

/** Number of runs of each plan with the production program, besides the one that finds a mutant. `holdfast simulate` runs thousands. */
const PRODUCTION_RUNS = 20;

const named = ([mutant, plan, runs, likely]: Case) => ({ ...mutant, plan, runs, likely });

it.for(found.map(named))("$rule: $name", async ({ mutation, plan, runs, likely }, { annotate }) => {
  expect(await findAnyViolation(plan, Math.min(runs, PRODUCTION_RUNS)), "production").toBeUndefined();
  const harm = await findHarm(plan, runs, mutation, likely);
  expect(harm, `a violation in one of ${runs} runs in which ${plan.name}`).toBeDefined();
  expect(await findAnyViolation(plan, harm!.run + 1, harm!.run), "production in the same run").toBeUndefined();
  const { kind, message } = harm!.outcome.violation!;
  await annotate(`found in run ${harm!.run + 1} in which ${plan.name}: ${kind}: ${message}`);
});

/**
 * Rules that are backed by another rule. If only one of them is broken, it costs time or a clone but loses no data, according to the argument in
 * docs/failover.md and these runs. Runs are no proof. If one finds a violation here, the argument has a gap.
 */
const redundant: readonly (readonly [Mutant, Plan, runs: number, because: string])[] = [
  [electionMutants.reportsWhileReceiving, plans.lostBehindSlowLink, 10, "every site in the sync set has all commits"],
  [electionMutants.leastWins, plans.lostBehindSlowLink, 10, "every site in the sync set has all commits"],
  [electionMutants.winsWithoutReport, plans.lostBehindSlowLink, 10, "every site in the sync set has all commits"],
  [electionMutants.targetWins, plans.switchoverWhenCut, 10, "every site in the sync set has all commits"],
  [electionMutants.switchoverToAnySite, plans.switchoverWhenCut, 10, "the site with the most WAL wins"],
  [quorumMutants.sameUid, plans.witnessForgets, 10, "marks are compared"],
  [quorumMutants.noMarks, plans.witnessForgets, 10, "a new object has another uid"],
  [requestMutants.lateRequest, plans.switchoverAndSlowAgent, 10, "the timer ends it at once"],
  [requestMutants.promotedWhereItFollowed, plans.switchoverAndSlowAgent, 10, "no controller requests it"],
  [
    requestMutants.olderTerm,
    plans.switchoverAndSlowAgent,
    10,
    "a late request has expired, and commits wait for the sync set",
  ],
];

describe("protected twice", () => {
  const cases = redundant.map(([mutant, plan, runs, because]) => ({ ...named([mutant, plan, runs]), because }));
  it.for(cases)("$rule: $name, but $because", async ({ mutation, plan, runs }) => {
    expect(await findHarm(plan, runs, mutation)).toBeUndefined();
  });
});
