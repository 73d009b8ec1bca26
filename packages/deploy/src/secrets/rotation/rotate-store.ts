import type { PostgresqlStore } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import type { Clock, Problem } from "@holdfast/fleet/base";
import { secretNames } from "@holdfast/fleet/cluster-objects";
import { statusConfigMap, statusIn } from "@holdfast/fleet/stored-formats";
import type { KubernetesObject } from "@holdfast/kubernetes";
import { requiredSecrets } from "../../manifests/index.ts";
import { evaluateReadiness } from "../../rollout/decisions/index.ts";
import { dataOf, isManagedSecret } from "../held-secret.ts";
import { isConflict } from "../site-session.ts";
import type { SiteSession } from "../site-session.ts";
import { planRotation } from "./plan-rotation.ts";
import type { SiteState } from "./plan-rotation.ts";
import { parseState, rotationOf } from "./rotation-state.ts";
import type { Scope } from "./rotation-state.ts";
import { hasFixedUser, uses, workloadKinds } from "./workloads.ts";

export interface RotateOptions {
  readonly clock: Clock;
  readonly signal: AbortSignal;
  readonly random: () => string;
  readonly scope: Scope;
  /** Timeout for each step. A changed Secret may take two minutes to reach its pods. */
  readonly stepTimeoutMs: number;
  readonly logProgress: (text: string) => void;
}

const LOOK_AGAIN_MS = 500;

/** Renews a running store's passwords and tokens. Throws a HoldfastError if it can't proceed; the store keeps working. */
export async function rotateStore(
  sessions: readonly SiteSession[],
  store: PostgresqlStore,
  options: RotateOptions,
): Promise<void> {
  const { clock, signal, logProgress, scope, random, stepTimeoutMs } = options;
  const here = sessions.filter(({ site }) => store.sites.includes(site.name));
  const begin = { startedAt: clock.wallTime(), scope, random };
  let mayBegin: boolean | undefined;
  const logged = new Set<string>();
  let waiting = { reason: "", since: clock.now() };
  for (;;) {
    signal.throwIfAborted();
    const states = await Promise.all(here.map((session) => observe(session, store)));
    refuseFixedUsers(states, store, scope);
    mayBegin ??= states.every((state) => !isUnderWay(state));
    const step = planRotation(states, begin, mayBegin);
    if (step.kind === "done") return;
    if (step.kind === "wait") {
      if (step.reason !== waiting.reason) waiting = { reason: step.reason, since: clock.now() };
      if (!logged.has(step.reason)) logProgress(`${store.name}: ${step.reason}`);
      logged.add(step.reason);
      if (clock.now() - waiting.since > stepTimeoutMs) throw tooSlow(store, step.reason);
      await clock.sleep(LOOK_AGAIN_MS, signal);
      continue;
    }
    const session = here.find(({ site }) => site.name === step.site);
    // Another command may have taken the same step. The next read shows that.
    if (session !== undefined && (await put(session, step.manifest))) {
      if (step.kind === "write") mayBegin = false;
      // Each phase writes two Secrets, and the kubelet reacts only if the annotation changes.
      if (step.kind === "write")
        await triggerSecretRefresh(session, store.name, `${step.state} ${step.manifest.metadata.name}`);
    }
  }
}

/** True if a rotation was interrupted. Throws a HoldfastError, before any change, if a rotation isn't possible. */
export async function isInterrupted(
  sessions: readonly SiteSession[],
  store: PostgresqlStore,
  scope: Scope,
): Promise<boolean> {
  const here = sessions.filter(({ site }) => store.sites.includes(site.name));
  const states = await Promise.all(here.map((session) => observe(session, store)));
  refuseFixedUsers(states, store, scope);
  return states.some(isUnderWay);
}

function isUnderWay({ secrets }: SiteState): boolean {
  return secrets.some(({ held }) => {
    const state = rotationOf(dataOf(held));
    return state !== "" && parseState(state).phase !== 3;
  });
}

async function observe(session: SiteSession, store: PostgresqlStore): Promise<SiteState> {
  const { fleet, name: site } = session.site;
  const { namespace } = fleet.application;
  const names = secretNames(store.name);
  const secrets = await Promise.all(
    [names.application, names.system].map(async (name) => {
      const secret = requiredSecrets(fleet, site).find((each) => each.namespace === namespace && each.name === name);
      const held = await session.ask((cluster, signal) =>
        cluster.get({ apiVersion: "v1", kind: "Secret", namespace, name }, signal),
      );
      requireReachable(session, store);
      if (secret === undefined || held === undefined)
        throw problem({
          code: "rotation-blocked",
          message: `${site}: there is no Secret ${namespace}/${name}`,
          hint: "Run `holdfast apply` first: it creates missing Secrets.",
        });
      if (!isManagedSecret(held))
        throw problem({
          code: "rotation-blocked",
          message: `${site}: the Secret ${namespace}/${name} wasn't created by holdfast, so its passwords can't be renewed`,
          hint: "Change them in your vault or by hand.",
        });
      return { secret, held };
    }),
  );
  const status = await session.ask((cluster, signal) =>
    cluster.get({ apiVersion: "v1", kind: "ConfigMap", ...statusConfigMap }, signal),
  );
  const workloads = await Promise.all(
    workloadKinds.map((kind) => session.ask((cluster, signal) => cluster.list({ ...kind, namespace }, signal))),
  );
  requireReachable(session, store);
  const users = workloads
    .flatMap((found) => found ?? [])
    .filter((object) => object.metadata.name !== store.name && uses(object, names.application));
  return {
    site,
    secrets,
    accepted: statusIn(status)?.stores.find(({ name }) => name === store.name)?.rotation,
    workloads: users.map((object) => ({ object, isReady: evaluateReadiness(object).kind === "ready" })),
  };
}

async function put(session: SiteSession, manifest: KubernetesObject): Promise<boolean> {
  try {
    return (await session.ask((cluster, signal) => cluster.replace(manifest, signal))) !== undefined;
  } catch (error) {
    if (isConflict(error)) return false;
    throw error;
  }
}

/**
 * Annotates the store's server, backup and gateway pods, so that the kubelet refreshes their Secrets now instead of within a minute. A failure only
 * causes a delay.
 */
export async function triggerSecretRefresh(session: SiteSession, store: string, state: string): Promise<void> {
  const { namespace } = session.site.fleet.application;
  const pods = await session.ask((cluster, signal) =>
    cluster.list({ apiVersion: "v1", kind: "Pod", namespace }, signal),
  );
  const mount = `"secretName":"${secretNames(store).tls}"`;
  for (const pod of pods ?? []) {
    if (!JSON.stringify(pod["spec"] ?? {}).includes(mount)) continue;
    const annotations = { ...pod.metadata.annotations, "holdfast.dev/secrets": state };
    await put(session, { ...pod, metadata: { ...pod.metadata, annotations } });
  }
}

function requireReachable(session: SiteSession, store: PostgresqlStore): void {
  const reason = session.problem();
  if (reason === undefined) return;
  throw problem({
    code: "rotation-blocked",
    message: `${session.site.name} is unavailable: ${reason}`,
    hint: `All sites of ${store.name} must load the new passwords. Run the same command again when ${session.site.name} can be reached; until then the old and the new passwords work.`,
  });
}

function refuseFixedUsers(states: readonly SiteState[], store: PostgresqlStore, scope: Scope): void {
  if (scope === "tokens") return;
  const { application } = secretNames(store.name);
  const fixed = states[0]?.workloads.find(({ object }) => hasFixedUser(object, application));
  if (fixed === undefined) return;
  const { kind, metadata } = fixed.object;
  throw problem({
    code: "rotation-blocked",
    message: `${kind} ${metadata.name} reads the password from the Secret ${application}, but not the user name`,
    hint: `A rotation also changes the user name. Use the keys \`username\` and \`password\`, or \`uri\`, from the Secret.`,
  });
}

function tooSlow(store: PostgresqlStore, reason: string): HoldfastError {
  return problem({
    code: "rotation-blocked",
    message: `${store.name}: timed out while ${reason}`,
    hint: "See `holdfast status`. The old and the new passwords work until the same command completes the rotation.",
  });
}

function problem(what: Problem): HoldfastError {
  return new HoldfastError([what]);
}
