import type { RequiredSecret } from "../../manifests/index.ts";
import { compose, decode, encode } from "../held-secret.ts";
import type { SecretData } from "../held-secret.ts";

/**
 * A rotation changes a store's two Secrets in three phases. Each starts when all sites have completed the previous one:
 * 1. The new values are added as `other-<key>`, and servers accept both.
 * 2. The values are swapped, and the application's pods restart with the new ones.
 * 3. The old values are removed.
 *
 * Servers always accept every value that a client may have. The key `rotation` holds the state, so any command can resume.
 */
export type Phase = 1 | 2 | 3;

export type Scope = "all" | "passwords" | "tokens";

/** States sort as strings, by rotation and then by phase. An agent reports a state once it accepts all its values. */
export function rotationState(startedAt: Date, scope: Scope, phase: Phase): string {
  return `${startedAt.toISOString()}_${scope}_${phase}`;
}

const STATE = /^(\S+Z)_(all|passwords|tokens)_([123])$/;

export function parseState(state: string): { readonly id: string; readonly scope: Scope; readonly phase: Phase } {
  const [, id = "", scope = "all", phase = "3"] = STATE.exec(state) ?? [];
  return { id, scope: scope as Scope, phase: Number(phase) as Phase };
}

export function nextPhase(state: string): string {
  return state.replace(/[12]$/, (phase) => String(Number(phase) + 1));
}

export const ROTATION = "rotation";
const OTHER = "other-";

export function rotationOf(data: SecretData): string {
  const value = data[ROTATION];
  return value === undefined ? "" : decode(value);
}

/** Returns a Secret's data for the next state. */
export function advance(secret: RequiredSecret, data: SecretData, state: string, random: () => string): SecretData {
  const { scope, phase } = parseState(state);
  const next: Record<string, string> = { ...data, [ROTATION]: encode(state) };
  const renewed = Object.keys(data).flatMap((key) => (key.startsWith(OTHER) ? [key.slice(OTHER.length)] : []));
  if (phase === 1) {
    for (const { key, source } of secret.keys) {
      if (source.kind !== "random" || !isInScope(key, scope)) continue;
      next[`${OTHER}${key}`] = encode(random());
      if (key === "password") next[`${OTHER}username`] = encode(otherUser(secret, decode(data["username"] ?? "")));
    }
  }
  for (const key of renewed) {
    const [current, other] = [data[key], data[`${OTHER}${key}`]];
    if (phase === 2 && current !== undefined && other !== undefined) {
      next[key] = other;
      next[`${OTHER}${key}`] = current;
    }
  }
  const dropped = new Set(phase === 3 ? renewed.map((key) => `${OTHER}${key}`) : []);
  const kept = Object.fromEntries(Object.entries(next).filter(([key]) => !dropped.has(key)));
  return { ...kept, ...compose(secret.keys, kept) };
}

/** Copies a Secret's data for another site, with that site's addresses. */
export function copyTo(secret: RequiredSecret, data: SecretData): SecretData {
  return { ...data, ...compose(secret.keys, data) };
}

function isInScope(key: string, scope: Scope): boolean {
  return scope === "all" || (key === "agent-token") === (scope === "tokens");
}

/** PostgreSQL has one password per role, so the application alternates between two roles. */
function otherUser({ keys }: RequiredSecret, current: string): string {
  const source = keys.find(({ key }) => key === "username")?.source;
  const owner = source?.kind === "fixed" ? source.value : current;
  return current === owner ? `${owner.slice(0, 61)}_2` : owner;
}
