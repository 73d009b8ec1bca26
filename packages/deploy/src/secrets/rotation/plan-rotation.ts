import type { SiteName } from "@holdfast/fleet";
import type { KubernetesObject, Manifest } from "@holdfast/kubernetes";
import type { RequiredSecret } from "../../manifests/index.ts";
import { dataOf } from "../held-secret.ts";
import type { SecretData } from "../held-secret.ts";
import { advance, copyTo, nextPhase, parseState, rotationOf, rotationState } from "./rotation-state.ts";
import type { Scope } from "./rotation-state.ts";
import { isStartedWith, restartedWith } from "./workloads.ts";

/** A store's Secrets at one site, and the workloads that use them. */
export interface SiteState {
  readonly site: SiteName;
  /** The application and system Secrets, in the same order at each site. */
  readonly secrets: readonly { readonly secret: RequiredSecret; readonly held: KubernetesObject }[];
  /** The rotation state that the site's database server has loaded. */
  readonly accepted: string | undefined;
  /** Workloads whose pods log in with the Secrets. */
  readonly workloads: readonly { readonly object: KubernetesObject; readonly isReady: boolean }[];
}

export type RotationStep =
  | { readonly kind: "write"; readonly site: SiteName; readonly manifest: Manifest; readonly state: string }
  | { readonly kind: "restart"; readonly site: SiteName; readonly manifest: Manifest }
  | { readonly kind: "wait"; readonly reason: string }
  | { readonly kind: "done" };

export interface NewRotation {
  readonly startedAt: Date;
  readonly scope: Scope;
  readonly random: () => string;
}

/**
 * Returns the next write of a rotation. All state is in the clusters, so a rotation can be resumed, and concurrent commands agree. `mayBegin` is false
 * once this command has started or resumed a rotation.
 */
export function planRotation(sites: readonly SiteState[], begin: NewRotation, mayBegin: boolean): RotationStep {
  const states = sites.flatMap(({ secrets }) => secrets.map(({ held }) => rotationOf(dataOf(held))));
  const current = states.reduce((latest, state) => (state > latest ? state : latest), "");
  const isOver = current === "" || parseState(current).phase === 3;
  const laggard = firstLaggard(sites, current, begin.random);
  if (laggard !== undefined) return laggard;
  const slow = sites.filter(({ accepted = "" }) => accepted !== current);
  if (slow.length > 0)
    return {
      kind: "wait",
      reason: `the database at ${slow.map(({ site }) => site).join(", ")} is loading the new values`,
    };
  if (isOver) {
    if (!mayBegin) return { kind: "done" };
    return firstLaggard(sites, firstState(current, begin), begin.random) ?? { kind: "done" };
  }
  const { phase, scope } = parseState(current);
  // Only the controller uses the agent's token, and it reloads the token when it connects.
  if (phase === 2 && scope !== "tokens") {
    const restart = nextRestart(sites, current);
    if (restart !== undefined) return restart;
  }
  return firstLaggard(sites, nextPhase(current), begin.random) ?? { kind: "done" };
}

/** The new state must sort after the last one, even if that came from a machine whose clock is ahead. */
function firstState(last: string, { startedAt, scope }: NewRotation): string {
  const lastMs = last === "" ? 0 : Date.parse(parseState(last).id);
  return rotationState(new Date(Math.max(startedAt.getTime(), lastMs + 1)), scope, 1);
}

/** Each Secret is first changed at one site, and copied from there. */
function firstLaggard(sites: readonly SiteState[], state: string, random: () => string): RotationStep | undefined {
  if (state === "") return undefined;
  for (const index of sites[0]?.secrets.keys() ?? []) {
    const here = sites.flatMap(({ site, secrets }) => {
      const entry = secrets[index];
      return entry === undefined ? [] : [{ site, ...entry, data: dataOf(entry.held) }];
    });
    const behind = here.find(({ data }) => rotationOf(data) !== state);
    if (behind === undefined) continue;
    const original = here.find(({ data }) => rotationOf(data) === state);
    const data: SecretData =
      original === undefined
        ? advance(behind.secret, behind.data, state, random)
        : copyTo(behind.secret, original.data);
    return { kind: "write", site: behind.site, manifest: { ...behind.held, data }, state };
  }
  return undefined;
}

/** Restarts one site at a time, so that the others keep serving users. */
function nextRestart(sites: readonly SiteState[], state: string): RotationStep | undefined {
  for (const { site, workloads } of sites) {
    const old = workloads.find(({ object }) => !isStartedWith(object, state));
    if (old !== undefined) return { kind: "restart", site, manifest: restartedWith(old.object, state) };
    const rolling = workloads.find(({ isReady }) => !isReady);
    if (rolling !== undefined)
      return { kind: "wait", reason: `${rolling.object.metadata.name} at ${site} is restarting with the new password` };
  }
  return undefined;
}
