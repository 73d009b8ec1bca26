import { emptyAcceptor } from "@holdfast/failover/quorum";
import type { AcceptorState } from "@holdfast/failover/quorum";
import { REGISTER_NAMESPACE, registerName } from "@holdfast/fleet/cluster-objects";
import type { KubernetesObject, Manifest, ObjectReference } from "@holdfast/kubernetes";

/** Label of the ConfigMaps that hold the voters' state. Its value is the store's name. */
export const REGISTER_LABEL = "holdfast.dev/register";
const KEY = "register.json";
/** Highest valid ballot number. Regular proposals never reach it. A higher, forged number would make a voter refuse every later proposal. */
const BALLOT_MAX = 2 ** 50;

export function registerReference(store: string): ObjectReference {
  return { apiVersion: "v1", kind: "ConfigMap", namespace: REGISTER_NAMESPACE, name: registerName(store) };
}

/** Creates the object of a voter that has never voted. */
export function newRegisterObject(store: string): Manifest {
  return withState(
    {
      apiVersion: "v1",
      kind: "ConfigMap",
      metadata: {
        name: registerName(store),
        namespace: REGISTER_NAMESPACE,
        labels: { [REGISTER_LABEL]: store, "app.kubernetes.io/managed-by": "holdfast-controller" },
      },
    },
    emptyAcceptor,
  );
}

export function withState<T>(object: Manifest, state: AcceptorState<T>): Manifest {
  return { ...object, data: { [KEY]: JSON.stringify(state) } };
}

/** Returns the object's UID. An object that was deleted and created again has a new one. */
export function idOf({ metadata }: KubernetesObject): string {
  const { uid } = metadata as { readonly uid?: unknown };
  if (typeof uid !== "string") throw new Error(`${metadata.name} has no uid`);
  return uid;
}

/** Parses a voter's state. Throws if it isn't valid, so that a voter with corrupt state doesn't vote. */
export function stateOf<T>(object: KubernetesObject): AcceptorState<T> {
  const text = (object["data"] as Readonly<Record<string, string>> | undefined)?.[KEY];
  const state = parse(text ?? "") as Partial<AcceptorState<T>> | undefined;
  const { promised, accepted } = state ?? {};
  const isBallot = (ballot: unknown) => {
    const { n } = (ballot ?? {}) as { readonly n?: unknown };
    return Number.isSafeInteger(n) && (n as number) <= BALLOT_MAX;
  };
  const good = isBallot(promised) && (accepted === undefined || (isBallot(accepted.ballot) && hasVoters(accepted)));
  if (!good)
    throw new Error(`${object.metadata.name} holds no valid register. Delete it, and the other voters restore it`);
  return state as AcceptorState<T>;
}

function hasVoters({
  register,
}: {
  readonly register?: { readonly voters?: unknown; readonly value?: unknown };
}): boolean {
  return typeof register?.voters === "object" && typeof register.value === "object";
}

function parse(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
