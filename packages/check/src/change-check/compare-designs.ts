import type { ParsedFleet } from "@holdfast/fleet";
import type { Finding } from "../design-rules/index.ts";
import type { Capability, FaultAnalysis, FaultKind, RecoveryEstimate } from "../fault-analysis/index.ts";
import { capabilities } from "../fault-analysis/index.ts";
import { namedPath } from "./named-path.ts";

/** A file and its analysis. */
export interface CheckedDesign {
  readonly file: string;
  readonly parsed: ParsedFleet;
  readonly findings: readonly Finding[];
  readonly analysis: FaultAnalysis;
}

/** Improvements and regressions caused by a change. */
export interface DesignChange {
  /** Path of the old file. */
  readonly against: string;
  readonly findings: { readonly appeared: readonly Finding[]; readonly gone: readonly Finding[] };
  readonly capabilities: readonly CapabilityChange[];
  readonly recovery: readonly RecoveryChange[];
}

export interface CapabilityChange {
  readonly capability: Capability;
  readonly availability: Before<number>;
  readonly downtimeMsPerYear: Before<number>;
  /** Uses labels, because IDs may differ between the files. */
  readonly cutSets: {
    readonly appeared: readonly (readonly string[])[];
    readonly gone: readonly (readonly string[])[];
  };
}

/** A value before and after the change. Either is undefined if it is unknown or the item doesn't exist. */
export interface Before<T> {
  readonly before?: T;
  readonly after?: T;
}

export interface RecoveryChange {
  readonly fault: FaultKind;
  readonly lost: string;
  readonly store?: string;
  readonly rtoMs: Before<number>;
  readonly rpoMs: Before<number>;
}

export function compareDesigns(before: CheckedDesign, after: CheckedDesign): DesignChange {
  return {
    against: before.file,
    findings: {
      appeared: missingFrom(before, after),
      gone: missingFrom(after, before),
    },
    capabilities: capabilities.flatMap((capability) => compareCapability(capability, before.analysis, after.analysis)),
    recovery: compareRecovery(before.analysis.recovery, after.analysis.recovery),
  };
}

/** Returns findings of `all` that `known` doesn't contain. Compares rule and place, because messages contain numbers that a change may affect. */
function missingFrom(known: CheckedDesign, all: CheckedDesign): Finding[] {
  const left = new Map<string, number>();
  const key = ({ rule, path, suppressed }: Finding, { parsed }: CheckedDesign) =>
    JSON.stringify([rule, namedPath(path, parsed.document.data), suppressed !== undefined]);
  for (const finding of known.findings) left.set(key(finding, known), (left.get(key(finding, known)) ?? 0) + 1);
  return all.findings.filter((finding) => {
    const count = left.get(key(finding, all)) ?? 0;
    left.set(key(finding, all), count - 1);
    return count <= 0;
  });
}

function compareCapability(capability: Capability, before: FaultAnalysis, after: FaultAnalysis): CapabilityChange[] {
  const [old, now] = [before, after].map((analysis) =>
    analysis.capabilities.find((one) => one.capability === capability),
  );
  // Compare only up to the order that both analyses cover. Larger sets would look like a change.
  const order = Math.min(old?.cutSetOrder ?? 0, now?.cutSetOrder ?? 0);
  const sets = (one: typeof old) => (one?.cutSets ?? []).filter((set) => set.length <= order);
  const change: CapabilityChange = {
    capability,
    availability: difference(old?.availability, now?.availability),
    downtimeMsPerYear: difference(old?.downtimeMsPerYear, now?.downtimeMsPerYear),
    cutSets: {
      appeared: setsMissingFrom(sets(old), sets(now)).map((set) => componentLabels(set, after)),
      gone: setsMissingFrom(sets(now), sets(old)).map((set) => componentLabels(set, before)),
    },
  };
  const same =
    old?.availability === now?.availability && change.cutSets.appeared.length + change.cutSets.gone.length === 0;
  return same ? [] : [change];
}

function setsMissingFrom(known: readonly (readonly string[])[], all: readonly (readonly string[])[]) {
  const keys = new Set(known.map(keyOfSet));
  return all.filter((set) => !keys.has(keyOfSet(set)));
}

function keyOfSet(set: readonly string[]): string {
  return JSON.stringify(set.toSorted());
}

function componentLabels(set: readonly string[], { components }: FaultAnalysis): string[] {
  return set.map((id) => components.find((component) => component.id === id)?.label ?? id);
}

function compareRecovery(before: readonly RecoveryEstimate[], after: readonly RecoveryEstimate[]): RecoveryChange[] {
  const key = ({ fault, lost, store }: RecoveryEstimate) => JSON.stringify([fault, lost, store]);
  const [old, now] = [before, after].map((all) => new Map(all.map((one) => [key(one), one])));
  return [...new Map([...(now ?? []), ...(old ?? [])])].flatMap(([id, { fault, lost, store }]) => {
    const [was, is] = [old?.get(id), now?.get(id)];
    if (was?.rto.totalMs === is?.rto.totalMs && was?.rpo.totalMs === is?.rpo.totalMs) return [];
    return [
      {
        fault,
        lost,
        ...(store === undefined ? {} : { store }),
        rtoMs: difference(was?.rto.totalMs, is?.rto.totalMs),
        rpoMs: difference(was?.rpo.totalMs, is?.rpo.totalMs),
      },
    ];
  });
}

function difference<T>(before: T | undefined, after: T | undefined): Before<T> {
  return { ...(before === undefined ? {} : { before }), ...(after === undefined ? {} : { after }) };
}
