import { assert, unreachable } from "@holdfast/fleet/base";
import type { Node } from "./decision-diagram.ts";
import { DecisionDiagram, DiagramTooLarge, FALSE, TRUE } from "./decision-diagram.ts";
import type { Joint, Pool, Structure } from "./structure.ts";

/** One entry per component, by its index. Components fail independently. */
export interface PartFigures {
  /** Must be less than 1, because the formulas are invalid for a component that is always down. */
  readonly unavailability: number;
  /** Number of identical components. */
  readonly count: number;
}

export interface Failure {
  /** Probability that the structure fails. */
  readonly probability: number;
  /** Derivative with respect to each component's unavailability. For identical components, it applies to a single instance. */
  readonly byPart: Float64Array;
}

/**
 * Calculates exact probabilities with one decision diagram for all structures. Its variables are the components in the order of their indices, so
 * related components should be adjacent. Shared parts are built once. Results are undefined from the first structure that exceeds `nodeLimit`, so
 * put small ones first.
 */
export function failuresOf(
  structures: readonly Structure[],
  parts: readonly PartFigures[],
  nodeLimit: number,
): readonly (Failure | undefined)[] {
  const model = orTooLarge(() => new FailureModel(structures, parts, nodeLimit));
  return structures.map((structure) => orTooLarge(() => model?.failureOf(structure)));
}

function orTooLarge<T>(build: () => T): T | undefined {
  try {
    return build();
  } catch (error) {
    if (error instanceof DiagramTooLarge) return undefined;
    throw error;
  }
}

/**
 * Minimum unavailability of a component in a joint. The conditional probability of the second output would be undefined
 * for an impossible state, but is needed for the derivative. A product of three of these is still a valid number, and
 * too small to affect sums.
 */
const MIN_UNAVAILABILITY = 1e-100;

/** Three variables describe a joint with the outputs A and B: A, B given A, and B given not A. */
interface JointVariables {
  readonly first: number;
  readonly derivatives: readonly [Float64Array, Float64Array, Float64Array];
}

class FailureModel {
  readonly #parts: readonly PartFigures[];
  readonly #diagram: DecisionDiagram;
  readonly #falseness: number[] = [];
  readonly #partVariables = new Map<number, number>();
  readonly #jointVariables = new Map<Joint, JointVariables>();
  readonly #nodes = new Map<Structure, Node>();

  constructor(structures: readonly Structure[], parts: readonly PartFigures[], nodeLimit: number) {
    this.#parts = parts;
    this.#diagram = new DecisionDiagram(nodeLimit);
    for (const place of placesOf({ kind: "any", of: structures })) {
      if (place.kind === "part") this.#addPart(place.part);
      else this.#addJoint(place.joint, nodeLimit);
    }
  }

  failureOf(structure: Structure): Failure {
    const { probability, byVariable } = this.#diagram.failure(this.#build(structure), this.#falseness);
    const byPart = new Float64Array(this.#parts.length);
    for (const [part, first] of this.#partVariables) {
      const count = this.#parts[part]?.count ?? 1;
      for (let member = 0; member < count; member++) {
        byPart[part] = (byPart[part] ?? 0) + (byVariable[first + member] ?? 0) / count;
      }
    }
    for (const { first, derivatives } of this.#jointVariables.values()) {
      for (const [offset, derivative] of derivatives.entries()) {
        const weight = byVariable[first + offset] ?? 0;
        if (weight === 0) continue;
        for (const [part, value] of derivative.entries()) byPart[part] = (byPart[part] ?? 0) + weight * value;
      }
    }
    return { probability, byPart };
  }

  #addPart(part: number): void {
    const { count = 1, unavailability = 0 } = this.#parts[part] ?? {};
    this.#partVariables.set(part, this.#falseness.length);
    for (let member = 0; member < count; member++) this.#falseness.push(unavailability);
  }

  /** Calculates P(not A), P(not B | A), P(not B | not A) from the failure probabilities of A, of B, and of "A or B", which diagrams provide. */
  #addJoint(joint: Joint, nodeLimit: number): void {
    const [structureA, structureB] = joint.outputs;
    const either: Structure = { kind: "any", of: [structureA, structureB] };
    const parts = this.#parts.map((one) => ({
      ...one,
      unavailability: Math.max(one.unavailability, MIN_UNAVAILABILITY),
    }));
    const inner = new FailureModel([either], parts, nodeLimit);
    const [a, b, both] = [inner.failureOf(structureA), inner.failureOf(structureB), inner.failureOf(either)];
    const up = 1 - a.probability;
    const ifUp = up === 0 ? 0 : Math.max(0, b.probability - both.probability) / up;
    const ifDown = a.probability === 0 ? 0 : both.probability / a.probability;
    // Derivatives of quotients.
    const byUp = a.byPart.map((value, part) =>
      up === 0 ? 0 : ((b.byPart[part] ?? 0) - (both.byPart[part] ?? 0) + ifUp * value) / up,
    );
    const byDown = a.byPart.map((value, part) =>
      a.probability === 0 ? 0 : ((both.byPart[part] ?? 0) - ifDown * value) / a.probability,
    );
    this.#jointVariables.set(joint, { first: this.#falseness.length, derivatives: [a.byPart, byUp, byDown] });
    this.#falseness.push(a.probability, ifUp, ifDown);
  }

  #build(structure: Structure): Node {
    const before = this.#nodes.get(structure);
    if (before !== undefined) return before;
    const node = this.#buildNew(structure);
    this.#nodes.set(structure, node);
    return node;
  }

  #buildNew(structure: Structure): Node {
    const diagram = this.#diagram;
    switch (structure.kind) {
      case "part":
        return diagram.variable(this.#partVariables.get(structure.part) ?? 0);
      case "all":
        return this.#fold(structure.of, TRUE, (a, b) => diagram.and(a, b));
      case "any":
        return this.#fold(structure.of, FALSE, (a, b) => diagram.or(a, b));
      case "at-least":
        return this.#buildVote(structure.of, structure.count);
      case "pool":
        return this.#buildPool(structure);
      case "joint": {
        const first = this.#jointVariables.get(structure.joint)?.first ?? 0;
        if (structure.output === 0) return diagram.variable(first);
        return diagram.node(first, diagram.variable(first + 2), diagram.variable(first + 1));
      }
      default:
        return unreachable(structure);
    }
  }

  /** Starts with the last member: functions of later variables are small, and grow by one member at a time. */
  #fold(members: readonly Structure[], start: Node, combine: (a: Node, b: Node) => Node): Node {
    return members.reduceRight((node, member) => combine(this.#build(member), node), start);
  }

  /** `enough[k]`: at least k of the members from here on work. */
  #buildVote(members: readonly Structure[], count: number): Node {
    let enough: Node[] = Array.from({ length: count + 1 }, (_, k) => (k === 0 ? TRUE : FALSE));
    for (const member of members.toReversed()) {
      const own = this.#build(member);
      enough = enough.map((without, k) =>
        k === 0 ? TRUE : this.#diagram.or(this.#diagram.and(own, enough[k - 1] ?? TRUE), without),
      );
    }
    return enough[count] ?? TRUE;
  }

  #buildPool({ need, groups }: Pool): Node {
    if (need <= 0) return TRUE;
    let enough: Node[] = Array.from({ length: need + 1 }, (_, k) => (k === 0 ? TRUE : FALSE));
    for (const { gate, part, size } of groups.toReversed()) {
      const first = this.#partVariables.get(part) ?? 0;
      let chain = enough;
      for (let member = size - 1; member >= 0; member--) {
        chain = chain.map((without, k) =>
          k === 0 ? TRUE : this.#diagram.choose(first + member, without, chain[k - 1] ?? TRUE),
        );
      }
      const own = this.#build(gate);
      enough = enough.map((without, k) => this.#diagram.or(this.#diagram.and(own, chain[k] ?? TRUE), without));
    }
    return enough[need] ?? TRUE;
  }
}

type Place =
  | { readonly kind: "part"; readonly part: number; readonly at: number }
  | { readonly kind: "joint"; readonly joint: Joint; readonly at: number };

/** Components that get variables, in order. A joint takes the place of its first component. */
function placesOf(structure: Structure): readonly Place[] {
  const parts = new Set<number>();
  const joints = new Set<Joint>();
  walk(structure, (one) => {
    if (one.kind === "part") parts.add(one.part);
    if (one.kind === "pool") for (const { part } of one.groups) parts.add(part);
    if (one.kind === "joint") joints.add(one.joint);
  });
  const taken = new Set(parts);
  const ofJoints = [...joints].map((joint): Place => {
    const inner = new Set(joint.outputs.flatMap(placesOf).map(({ at }) => at));
    for (const part of inner) {
      assert(!taken.has(part), "a component of a joint occurs nowhere else");
      taken.add(part);
    }
    return { kind: "joint", joint, at: Math.min(...inner, Infinity) };
  });
  const ofParts = [...parts].map((part): Place => ({ kind: "part", part, at: part }));
  return [...ofParts, ...ofJoints].toSorted((a, b) => a.at - b.at);
}

/** Visits each formula once. Doesn't enter joints, whose components aren't used elsewhere. */
function walk(structure: Structure, visit: (structure: Structure) => void, seen = new Set<Structure>()): void {
  if (seen.has(structure)) return;
  seen.add(structure);
  visit(structure);
  if (structure.kind === "all" || structure.kind === "any" || structure.kind === "at-least") {
    for (const member of structure.of) walk(member, visit, seen);
  }
  if (structure.kind === "pool") for (const { gate } of structure.groups) walk(gate, visit, seen);
}
