import { placedMongodbMembers } from "@holdfast/fleet";
import type { MongodbStore } from "@holdfast/fleet";
import { section, step, steps, text } from "../blocks.ts";
import type { Block, Step } from "../blocks.ts";
import { joined, shown } from "../facts.ts";
import type { Facts } from "../facts.ts";
import {
  STATES,
  drainedPriority,
  restoreVotes,
  lossesOf,
  mongoshCommand,
  setPriorities,
  takeVotes,
  takeVotesByForce,
} from "../mongodb-set.ts";
import type { AfterLoss } from "../mongodb-set.ts";

/** Prerequisites for the commands in these sections. */
const RIGHTS =
  "These commands run in a member's pod, and connect as a member of the set. They need a kubectl context with permission for `exec`, such as an administrator's. If an operator runs the store, see `rendered/databases/README.md` for the names of its pods.";

/** Before maintenance, lowers the priority of the site's members, so that the primary moves and stays elsewhere until the work is done. */
export function primariesElsewhere(facts: Facts): readonly Block[] {
  const drains = facts.mongodb.flatMap((store) => drainsOf(facts, store));
  return drains.length === 0 ? [] : [text(RIGHTS), ...drains.flat()];
}

function drainsOf(facts: Facts, store: MongodbStore): readonly (readonly Block[])[] {
  const { fleet, order } = facts;
  const members = placedMongodbMembers(fleet, store).filter(({ role }) => role === "data");
  return order.flatMap((site) => {
    const here = members.filter((member) => member.site === site);
    const others = members.filter((member) => member.site !== site);
    if (here.length === 0) return [];
    const lowered = drainedPriority(fleet, store, site);
    const title = section(`${store.name}: move its primary away from ${site}`);
    if (lowered === undefined)
      return [[title, text(`Only members at ${site} can be primary, so writes stop while they are down.`)]];
    const run = (...lines: readonly string[]) =>
      mongoshCommand(fleet, store, { members: [...others, ...here] }, ...lines);
    const priorities = here.map(({ host, priority }) => [host, priority] as const);
    return [
      [
        title,
        steps(
          step(
            `Give the members at ${site} a lower priority than all others. If one of them is primary, another one takes over and stays primary until you restore the priorities. Writes wait during the election.`,
            run(...setPriorities(priorities.map(([host, priority]) => [host, Math.min(priority, lowered)]))),
          ),
          step(`Check that no member at ${site} is PRIMARY. This takes ${takeover(store)}.`, run(STATES)),
          `Do the maintenance. Don't deploy during it: a deployment restores the priorities of the fleet file as soon as all members are healthy.`,
          step(
            "When the members are SECONDARY again, restore the priorities of the fleet file.",
            run(...setPriorities(priorities)),
          ),
        ),
      ],
    ];
  });
}

/** A member with a higher priority calls an election after one timeout, plus one more timeout for each member that ranks above it. */
function takeover({ electionTimeoutMs, members }: MongodbStore): string {
  return `${shown(electionTimeoutMs)} to ${shown(electionTimeoutMs * members.length)}`;
}

/** Describes what happens automatically after the loss of a site. */
export function electionRow({ fleet }: Facts, store: MongodbStore): readonly string[] {
  const blocked = lossesOf(fleet, store).filter(({ kind }) => kind !== "writes");
  const sites = (kind: AfterLoss["kind"]) => blocked.filter((each) => each.kind === kind).map(({ site }) => site);
  const [silent, headless] = [sites("silent"), sites("headless")];
  const parts = [
    `${store.name}: the remaining members elect a primary`,
    ...(silent.length === 0
      ? []
      : [`after the loss of ${joined(silent, "or")}, **it acknowledges no writes until you act**, see below`]),
    ...(headless.length === 0
      ? []
      : [`after the loss of ${joined(headless, "or")}, **there is no primary until you act**, see below`]),
  ];
  return [`${shown(store.electionTimeoutMs)} and an election`, parts.join("; ")];
}

/** `holdfast status` covers only PostgreSQL stores, so MongoDB sets are queried directly. */
export function replicaSetStatusSteps({ fleet, mongodb }: Facts): readonly Step[] {
  return mongodb.map((store) => {
    const members = placedMongodbMembers(fleet, store).filter(({ role }) => role === "data");
    return step(
      `${store.name}: check which member is PRIMARY and which members don't respond. This example queries a member at ${members[0]?.site ?? ""}. For another site, change \`--context\` and the address of the members.`,
      mongoshCommand(fleet, store, { members, direct: true }, STATES),
    );
  });
}

/** Returns the failures after which writes need manual action, with the instructions. */
export function manualVoteRemoval(facts: Facts): readonly Block[] {
  const sections = facts.mongodb.flatMap((store) =>
    lossesOf(facts.fleet, store)
      .filter(({ kind }) => kind !== "writes")
      .flatMap((loss) => votesAfter(facts, store, loss)),
  );
  return sections.length === 0 ? [] : [text(RIGHTS), ...sections];
}

function votesAfter({ fleet }: Facts, store: MongodbStore, loss: AfterLoss): readonly Block[] {
  const { site, kind, needed, lost, left } = loss;
  const title = section(`${store.name}: allow writes after the loss of ${site}`);
  if (left.length === 0)
    return [title, text("No member with data is left. Recover the site, or see **Restore from a backup**.")];
  const run = (...lines: readonly string[]) => mongoshCommand(fleet, store, { members: left }, ...lines);
  const direct = (...lines: readonly string[]) =>
    mongoshCommand(fleet, store, { members: left, direct: true }, ...lines);
  const forced = step(
    `${kind === "silent" ? "Force the change only if that command fails twice, with `CurrentConfigNotCommittedYet` or after a minute." : "There is no primary, so you must remove the lost members' votes by force. Run this on one of the remaining members."} **A forced change needs no majority.** If members at ${site} still run and elect their own primary, both primaries accept writes, and the writes of one are discarded later. So first make sure that these members are down and stay down: switch off their power, or disconnect their network.`,
    direct(...takeVotesByForce(lost)),
  );
  const see = step("Check that one member is PRIMARY, and that writes work.", run(STATES));
  const away = `${joined(lost.map(({ host }) => `\`${host}\``))} at ${site}`;
  if (kind === "headless")
    return [
      title,
      text(
        `Without ${away}, the other members have no majority of the votes. There is no primary, so writes fail. Reads work.`,
      ),
      steps(
        `The person responsible for the data must decide, because acknowledged writes may be lost if no remaining member has them.`,
        forced,
        see,
        untilBack(store),
      ),
    ];
  return [
    title,
    text(
      `Without ${away}, the other members elect a primary. But writes need ${needed} members with data, and only ${left.length} are left, so no write is acknowledged. To fix this, remove the votes of the lost members. No acknowledged write is lost, because the primary has all of them. If only the link between two sites is cut, remove the votes at the site without the primary.`,
    ),
    steps(
      step(`Check that a member is PRIMARY, and that those at ${site} don't respond.`, run(STATES)),
      step(
        `Remove their votes one by one. Each change waits until the others have received the previous one.`,
        run(...takeVotes(lost)),
      ),
      forced,
      see,
      untilBack(store),
    ),
  ];
}

function untilBack({ name }: MongodbStore): string {
  return `Until you restore the votes (see **Recover the site**), the loss of another member may stop writes to ${name} again.`;
}

/** Restores votes manually, as a deployment's Job would. */
export function restoreVotesSteps(facts: Facts, store: MongodbStore): readonly Step[] {
  const { fleet } = facts;
  return lossesOf(fleet, store)
    .filter(({ kind, left }) => kind !== "writes" && left.length > 0)
    .map(({ site, lost, left }) =>
      step(
        `${store.name}: if you removed the votes of its members at ${site}, restore them when these members have caught up. The next deployment also does this when all members are healthy. To do it now:`,
        mongoshCommand(fleet, store, { members: left }, ...restoreVotes(lost)),
      ),
    );
}
