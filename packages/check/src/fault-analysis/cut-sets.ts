import { unreachable } from "@holdfast/fleet/base";
import type { Pool, Structure } from "./structure.ts";

/**
 * Components whose loss makes a structure fail, sorted by index. Duplicates mean several identical components. A structure that never works has one cut
 * set, the empty one.
 */
export type CutSet = readonly number[];

/**
 * Returns every minimal cut set with at most `order` components, smallest first. Works bottom up: the cut sets of a conjunction are those of all
 * its members; those of a disjunction combine one of each member. Drops larger sets immediately, which keeps the number small. That is safe,
 * because sets never shrink later.
 */
export function minimalCutSets(structure: Structure, order: number): readonly CutSet[] {
  return cutsOf(structure, order, new Map());
}

type Known = Map<Structure, readonly CutSet[]>;

function cutsOf(structure: Structure, order: number, known: Known): readonly CutSet[] {
  const before = known.get(structure);
  if (before !== undefined) return before;
  const cuts = newCuts(structure, order, known);
  known.set(structure, cuts);
  return cuts;
}

function newCuts(structure: Structure, order: number, known: Known): readonly CutSet[] {
  const each = (one: Structure) => cutsOf(one, order, known);
  switch (structure.kind) {
    case "part":
      return order >= 1 ? [[structure.part]] : [];
    case "all":
      return minimal(structure.of.flatMap(each));
    case "any":
      return cutsOfAny(structure.of.map(each), order);
    case "at-least":
      return cutsOfVote(structure.of.map(each), structure.of.length - structure.count + 1, order);
    case "pool":
      return cutsOfPool(structure, order, each);
    case "joint":
      return each(structure.joint.outputs[structure.output]);
    default:
      return unreachable(structure);
  }
}

function cutsOfAny(members: readonly (readonly CutSet[])[], order: number): readonly CutSet[] {
  let cuts: readonly CutSet[] = [[]];
  for (const member of members) {
    if (cuts.length === 0) return [];
    const keys = new Set(member.map((cut) => keyOf(cut)));
    cuts = minimal(
      cuts.flatMap((cut) => {
        // This set already makes the member fail, so a larger one wouldn't be minimal.
        if (keys.has(keyOf(cut)) || hasSmaller(cut, keys)) return [cut];
        if (cut.length === order) return [];
        return member.map((other) => union(cut, other)).filter((united) => united.length <= order);
      }),
    );
  }
  return cuts;
}

/**
 * At least `kills` members must fail. A component that belongs to only one member can't affect others, so only components shared by several members
 * are tried in every combination. The rest are members that fail on their own.
 */
function cutsOfVote(members: readonly (readonly CutSet[])[], kills: number, order: number): readonly CutSet[] {
  const found: CutSet[] = [];
  const shared = sharedParts(members);
  const divided = members.map((cuts) =>
    cuts.map((cut) => ({
      own: cut.filter((component) => !shared.has(component)),
      others: cut.filter((component) => shared.has(component)),
    })),
  );
  for (const common of combinations(shared, order)) {
    const left: CutSet[][] = [];
    let failed = 0;
    for (const cuts of divided) {
      // What each cut set needs in addition to `common`, unless it needs other shared components.
      const rests = cuts.filter(({ others }) => includes(common, others)).map(({ own }) => own);
      if (rests.some((rest) => rest.length === 0)) failed += 1;
      else left.push(rests.filter((rest) => common.length + rest.length <= order));
    }
    choose(left, kills - failed, order - common.length, 0, common, found);
  }
  return minimal(found);
}

/** Adds each combination that makes `missing` more members fail, with at most `budget` components. */
function choose(
  members: readonly (readonly CutSet[])[],
  missing: number,
  budget: number,
  from: number,
  chosen: CutSet,
  found: CutSet[],
): void {
  if (missing <= 0) {
    found.push(chosen);
    return;
  }
  // Each member needs at least one component.
  if (missing > budget) return;
  for (let index = from; index + missing <= members.length; index++) {
    for (const cut of members[index] ?? []) {
      if (cut.length > budget) continue;
      choose(members, missing - 1, budget - cut.length, index + 1, union(chosen, cut), found);
    }
  }
}

/** Returns components in cut sets of several members, with their maximum number in one set. */
function sharedParts(members: readonly (readonly CutSet[])[]): ReadonlyMap<number, number> {
  const seen = new Set<number>();
  const shared = new Map<number, number>();
  for (const cuts of members) {
    const own = new Set(cuts.flat());
    for (const component of own) {
      if (seen.has(component)) shared.set(component, 0);
      seen.add(component);
    }
  }
  for (const cut of members.flat()) {
    for (const component of cut) {
      const most = shared.get(component);
      if (most !== undefined) shared.set(component, Math.max(most, multiplicity(cut, component)));
    }
  }
  return shared;
}

/** True if `whole` has each component of `part` at least as often. Relies on both being sorted. */
function includes(whole: CutSet, part: CutSet): boolean {
  let found = 0;
  for (const component of whole) if (component === part[found]) found += 1;
  return found === part.length;
}

/** Returns every multiset of at most `size` components, including the empty one. */
function* combinations(components: ReadonlyMap<number, number>, size: number): Iterable<CutSet> {
  const list = [...components].toSorted(([a], [b]) => a - b);
  function* extend(from: number, chosen: CutSet): Iterable<CutSet> {
    yield chosen;
    for (let index = from; index < list.length; index++) {
      const [component = 0, most = 0] = list[index] ?? [];
      let next = chosen;
      for (let times = 1; times <= most && next.length < size; times++) {
        next = [...next, component];
        yield* extend(index + 1, next);
      }
    }
  }
  yield* extend(0, []);
}

/** A group loses all its machines if its gate fails. Otherwise its machines fail individually. */
function cutsOfPool(
  { need, groups }: Pool,
  order: number,
  cutsOfGate: (gate: Structure) => readonly CutSet[],
): readonly CutSet[] {
  if (need <= 0) return [];
  const found: CutSet[] = [];
  const restSizes = groups.map((_, index) => groups.slice(index).reduce((sum, { size }) => sum + size, 0));
  const lose = (index: number, missing: number, chosen: CutSet): void => {
    if (missing <= 0) {
      found.push(chosen);
      return;
    }
    const group = groups[index];
    if (group === undefined || (restSizes[index] ?? 0) < missing) return;
    const budget = order - chosen.length;
    for (let lost = 0; lost <= Math.min(group.size, budget, missing); lost++) {
      lose(index + 1, missing - lost, union(chosen, Array<number>(lost).fill(group.part)));
    }
    for (const cut of cutsOfGate(group.gate)) {
      const next = union(chosen, cut);
      if (next.length <= order) lose(index + 1, missing - group.size, next);
    }
  };
  lose(0, (restSizes[0] ?? 0) - need + 1, []);
  return minimal(found);
}

/** Takes the maximum of identical components, not the sum: losing two includes losing one. */
function union(a: CutSet, b: CutSet): CutSet {
  if (a.length === 0) return b;
  if (b.length === 0) return a;
  const united: number[] = [];
  let [i, j] = [0, 0];
  while (i < a.length || j < b.length) {
    const [left = Infinity, right = Infinity] = [a[i], b[j]];
    united.push(Math.min(left, right));
    if (left <= right) i += 1;
    if (right <= left) j += 1;
  }
  return united;
}

/** Returns the sets that contain no other set, smallest first. */
function minimal(cuts: readonly CutSet[]): readonly CutSet[] {
  const keys = new Set<string>();
  return cuts
    .toSorted((a, b) => a.length - b.length || compare(a, b))
    .filter((cut) => {
      const key = keyOf(cut);
      if (keys.has(key) || hasSmaller(cut, keys)) return false;
      keys.add(key);
      return true;
    });
}

/** Sets are small, so all their subsets can be looked up. */
function hasSmaller(cut: CutSet, keys: ReadonlySet<string>): boolean {
  const whole = 2 ** cut.length - 1;
  for (let chosen = 0; chosen < whole; chosen++) if (keys.has(keyOf(cut, chosen))) return true;
  return false;
}

/** `chosen` has one bit for each position, and selects a subset. */
function keyOf(cut: CutSet, chosen = -1): string {
  let key = "";
  for (let index = 0; index < cut.length; index++) if ((chosen >> index) & 1) key += `${cut[index] ?? 0} `;
  return key;
}

function compare(a: CutSet, b: CutSet): number {
  const index = a.findIndex((component, at) => component !== b[at]);
  return index < 0 ? 0 : (a[index] ?? 0) - (b[index] ?? 0);
}

function multiplicity(cut: CutSet, component: number): number {
  return cut.filter((one) => one === component).length;
}
