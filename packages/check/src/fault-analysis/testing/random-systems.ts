import fc from "fast-check";
import type { PartFigures } from "../failure-probability.ts";
import type { Structure } from "../structure.ts";
import { all, any, atLeast, part } from "../structure.ts";

/** A system that is small enough to enumerate all its states. */
export interface SmallSystem {
  readonly parts: readonly PartFigures[];
  readonly structure: Structure;
}

/** There are 13 machines: components 0 to 3 are single, 4 and 5 are pools of two and three, and 6 to 9 belong to a joint. */
const SINGLES = 4;
const POOLED = [
  { part: 4, size: 2 },
  { part: 5, size: 3 },
];
const JOINED = [6, 7, 8, 9];
const counts = [1, 1, 1, 1, 2, 3, 1, 1, 1, 1];

export function smallSystem(): fc.Arbitrary<SmallSystem> {
  const unavailability = fc.oneof(fc.double({ min: 0, max: 0.999, noNaN: true }), fc.constantFrom(0, 1e-9, 0.5));
  return fc.record({
    parts: fc.tuple(...counts.map((count) => unavailability.map((value) => ({ unavailability: value, count })))),
    structure: structures(),
  });
}

function structures(): fc.Arbitrary<Structure> {
  const single = fc.nat(SINGLES - 1).map(part);
  const pool = fc
    .record({
      need: fc.nat(6),
      gates: fc.tuple(
        single,
        fc.oneof(
          single,
          fc.tuple(single, single).map(([a, b]) => any(a, b)),
        ),
      ),
    })
    .map(({ need, gates }): Structure => ({
      kind: "pool",
      need,
      groups: POOLED.map((group, index) => ({ ...group, gate: gates[index] ?? part(0) })),
    }));
  return inner(JOINED.map(part), 2).chain((first) =>
    inner(JOINED.map(part), 2).chain((second) => {
      const joint = { outputs: [first, second] as const };
      const outputs: readonly Structure[] = [0, 1].map((output) => ({ kind: "joint", joint, output: output as 0 | 1 }));
      return compound(fc.oneof(single, single, pool, fc.constantFrom(...outputs)), 3);
    }),
  );
}

function inner(leaves: readonly Structure[], depth: number): fc.Arbitrary<Structure> {
  return compound(fc.constantFrom(...leaves), depth);
}

function compound(leaf: fc.Arbitrary<Structure>, depth: number): fc.Arbitrary<Structure> {
  if (depth === 0) return leaf;
  const below = compound(leaf, depth - 1);
  const several = fc.array(below, { minLength: 1, maxLength: 4 });
  return fc.oneof(
    leaf,
    several.map((of) => all(...of)),
    several.map((of) => any(...of)),
    fc.tuple(fc.nat(5), several).map(([count, of]) => atLeast(count, of)),
  );
}

interface State {
  /** Number of working machines per component. */
  readonly working: readonly number[];
  readonly probability: number;
}

/** Returns every state with its probability. */
export function statesOf(parts: readonly PartFigures[]): readonly State[] {
  let states: readonly State[] = [{ working: [], probability: 1 }];
  for (const part of parts) {
    const chances = chancesOf(part);
    states = states.flatMap(({ working, probability }) =>
      chances.map((chance, up) => ({ working: [...working, up], probability: probability * chance })),
    );
  }
  return states;
}

/** Returns the probabilities that 0, 1, 2, ... machines of a component work. */
function chancesOf({ count, unavailability }: PartFigures): readonly number[] {
  let chances = [1];
  for (let machine = 0; machine < count; machine++) {
    const before = chances;
    chances = [...before, 0].map((same, up) => same * unavailability + (before[up - 1] ?? 0) * (1 - unavailability));
  }
  return chances;
}
