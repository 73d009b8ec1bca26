import { ageIdentity } from "@holdfast/fleet";
import type { SiteName } from "@holdfast/fleet";
import type { Manifest } from "@holdfast/kubernetes";
import type { RequiredSecret, SecretKey } from "../manifests/index.ts";
import { explainDifference, explainMissing, explainUnreachable } from "./explain-secret.ts";
import type { SecretProblem, HintContext } from "./explain-secret.ts";
import { compose, dataOf, encode, isManagedSecret, isOwnedByOperator, newSecret } from "./held-secret.ts";
import type { Holder, Known, SecretData, SecretNeed } from "./held-secret.ts";

export interface SecretWrite {
  readonly site: SiteName;
  /** Either operation fails after a concurrent write, and the Secret is then read again. */
  readonly kind: "create" | "replace";
  readonly manifest: Manifest;
}

export interface SecretPlan {
  readonly writes: readonly SecretWrite[];
  readonly problems: readonly SecretProblem[];
}

/** Where new values come from. */
export interface ValueSources extends HintContext {
  readonly fleet: string;
  /** 32 bytes in base64url. */
  readonly random: () => string;
  /** Values that the user passed to the command. */
  readonly given: (secret: RequiredSecret, key: string) => string | undefined;
}

/**
 * Returns the next writes for a Secret that several sites share, or none if it is complete.
 *
 * A new value is always created at the first site, and copied from there in the next round. If two commands race, the second gets a conflict and adopts
 * the first one's value.
 */
export function planSecret(needs: readonly SecretNeed[], sources: ValueSources): SecretPlan {
  const known = needs.filter((need): need is Known => need.held !== "unknown");
  const [first] = known.filter(({ held }) => held === undefined || !isOwnedByOperator(held));
  if (first === undefined) return { writes: [], problems: [] };
  const holders = known.filter((need): need is Holder => need.held !== undefined);
  const theirs = merge(holders.filter(({ held }) => !isManagedSecret(held)));
  const found = { ...merge(holders.filter(({ held }) => isManagedSecret(held))), ...theirs };

  const lacking = first.secret.keys.filter(({ key, source }) => source.kind !== "template" && !(key in found));
  const isUnsure = needs.length > known.length && lacking.some(({ source }) => isGenerated(source));
  if (isUnsure) return { writes: [], problems: [explainUnreachable(needs)] };
  const made = lacking.map((key) => [key.key, newValue(first.secret, key, sources)] as const);
  const missing = lacking.filter((_, index) => made[index]?.[1] === undefined);
  if (missing.length > 0) return { writes: [], problems: [explainMissing(known, missing, sources)] };

  const values = { ...found, ...(Object.fromEntries(made) as SecretData) };
  const targets = lacking.length > 0 ? [first] : known;
  return {
    writes: targets.flatMap((need) => writeFor(need, values, theirs, sources.fleet)),
    problems: explainDifference(holders, sources),
  };
}

/** Takes each key from the first site that has it. */
function merge(holders: readonly Holder[]): SecretData {
  return Object.assign({}, ...holders.map(({ held }) => dataOf(held)).reverse()) as SecretData;
}

function newValue(secret: RequiredSecret, { key, source }: SecretKey, sources: ValueSources): string | undefined {
  if (source.kind === "fixed") return encode(source.value);
  const given = sources.given(secret, key);
  if (given !== undefined) return encode(given);
  if (!isGenerated(source) || sources.store !== "kubernetes") return undefined;
  return encode(source.kind === "random" ? sources.random() : ageIdentity(Buffer.from(sources.random(), "base64url")));
}

function isGenerated({ kind }: SecretKey["source"]): boolean {
  return kind === "random" || kind === "age-identity";
}

function writeFor({ site, secret, held }: Known, values: SecretData, theirs: SecretData, fleet: string): SecretWrite[] {
  if (held === undefined) {
    const data = { ...values, ...compose(secret.keys, values) };
    return [{ site, kind: "create", manifest: newSecret(fleet, secret, data) }];
  }
  if (isOwnedByOperator(held)) return [];
  const present = dataOf(held);
  const required = secret.keys.flatMap(({ key, source }) => {
    const value = values[key];
    return value === undefined || source.kind === "template" ? [] : [[key, value] as const];
  });
  // Changes to a user's Secret are copied to the other sites. A user's Secret is never overwritten.
  const isOurs = isManagedSecret(held);
  const followed = isOurs ? required.filter(([key]) => key in theirs) : [];
  const data: SecretData = {
    ...(Object.fromEntries(required) as SecretData),
    ...present,
    ...(Object.fromEntries(followed) as SecretData),
  };
  const made = compose(
    secret.keys.filter(({ key }) => isOurs || !(key in present)),
    data,
  );
  const next = { ...data, ...made };
  return isSame(next, present) ? [] : [{ site, kind: "replace", manifest: { ...held, data: next } }];
}

function isSame(one: SecretData, other: SecretData): boolean {
  const keys = Object.keys(one);
  return keys.length === Object.keys(other).length && keys.every((key) => one[key] === other[key]);
}
