import { membersOf } from "@holdfast/fleet";
import type { Fleet, Member } from "@holdfast/fleet";

/** Deploys the witness first, because a store needs a third vote to survive a failure. The sites follow in file order. */
export function deployOrder(fleet: Fleet): readonly Member[] {
  const members = membersOf(fleet);
  const named = fleet.delivery.stages.flatMap((name) => members.filter((member) => member.name === name));
  return [...members.filter(({ role }) => role === "witness"), ...named.filter(({ role }) => role === "site")];
}
