import { membersOf } from "../../../spec/index.ts";
import type { Fleet, Member } from "../../../spec/index.ts";

/** Deploys the witness first, because a store needs a third vote to survive a failure. The sites follow in file order. */
export function deployOrder(fleet: Fleet): readonly Member[] {
  const members = membersOf(fleet);
  const named = fleet.delivery.stages.flatMap((name) => members.filter((member) => member.name === name));
  return [...members.filter(({ role }) => role === "witness"), ...named.filter(({ role }) => role === "site")];
}
