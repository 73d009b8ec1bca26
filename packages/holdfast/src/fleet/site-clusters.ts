import { existsSync } from "node:fs";
import { readlink } from "node:fs/promises";
import { resolve } from "node:path";
import { InvalidArgumentError, Option } from "commander";
import { requireOwn } from "@holdfast/deploy/rollout";
import type { Ownership } from "@holdfast/deploy/rollout/decisions";
import { membersOf, suggest } from "@holdfast/fleet";
import type { Fleet, ParsedFleet, SiteName } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import { ClusterError } from "@holdfast/kubernetes";
import type { AdministeredCluster } from "@holdfast/kubernetes";
import { connectContext, connectKubeconfig, knownContexts } from "@holdfast/kubernetes/client";
import { fleetInLab, LabClient } from "@holdfast/lab";
import type { FleetInLab, LabStatus } from "@holdfast/lab";
import { loadFleet, loadFleetWithPackages } from "./fleet-file.ts";
import { DEFAULT_FILE } from "../options/default-file.ts";

/** A site of the fleet or its witness, and its cluster. */
export interface Place {
  readonly name: SiteName;
  readonly role: "site" | "witness";
  /** Context of the site in the user's kubeconfig, for commands in messages. */
  readonly context: string;
  /**
   * Rejects with a ClusterError if the cluster can't be reached, and with `cluster-foreign` if it runs another fleet or site. Reuses connections.
   * `timeoutMs` starts after the login, because a credential plugin such as kubelogin takes seconds.
   */
  readonly connect: (timeoutMs?: number) => Promise<AdministeredCluster>;
  /** The fleet with addresses as seen from this site. In a lab, they differ per site. */
  readonly fleet: Fleet;
}

export interface FleetPlaces {
  readonly fleet: Fleet;
  readonly document: ParsedFleet["document"];
  readonly places: readonly Place[];
  /** Undefined outside a lab. */
  readonly lab?: Pick<FleetInLab, "notices" | "outdated">;
}

export type Contexts = Readonly<Record<string, string>>;

export function contextOption(): Option {
  return new Option("--context <site=name>", "context of a site in your kubeconfig, if it isn't named like the site")
    .argParser(parseContext)
    .default({}, "contexts named like the sites, or those of the running lab");
}

/**
 * Finds the fleet's clusters: by `--context`, otherwise in the lab if it runs this fleet, otherwise by contexts named like the sites. Without a
 * file in this folder, uses that of the lab. `require` checks the command's arguments before any connection.
 */
export async function findClusters(
  file: string | undefined,
  contexts: Contexts,
  require: (fleet: Fleet) => unknown = () => undefined,
  environment: NodeJS.ProcessEnv = process.env,
  load: typeof loadFleet = loadFleet,
): Promise<FleetPlaces> {
  const lab = await runningLab(environment);
  const { fleet, document } = await load(file ?? (await defaultFile(lab)));
  require(fleet);
  const members = membersOf(fleet);
  requireSites(fleet, Object.keys(contexts));
  const known = knownContexts(environment);
  const labSites = lab?.fleet === fleet.name ? lab.sites : [];
  const inLab = lab?.fleet === fleet.name ? fleetInLab(fleet, lab) : undefined;
  let reachable = 0;
  const siteOfContext = new Map<string, SiteName>();
  const siteOfCluster = new Map<string, string>();
  const places = members.map(({ name, role }): Place => {
    const kubeconfig = labSites.find((site) => site.name === name)?.kubeconfig;
    const context = contexts[name] ?? name;
    const owner = { fleet: fleet.name, site: name };
    if (contexts[name] === undefined && kubeconfig !== undefined) {
      reachable += 1;
      return {
        name,
        role,
        context,
        fleet: inLab?.seenFrom(name) ?? fleet,
        connect: ownCluster(() => connectKubeconfig(kubeconfig), owner, siteOfCluster),
      };
    }
    const other = siteOfContext.get(context);
    if (other !== undefined) throw clusterShared(other, name, `are both ${context}`);
    siteOfContext.set(context, name);
    if (known.includes(context)) reachable += 1;
    return {
      name,
      role,
      context,
      fleet,
      connect: ownCluster(() => connectKnown(context, known, environment), owner, siteOfCluster),
    };
  });
  if (reachable === 0) throw await clustersUnknown({ fleet, document }, known, lab);
  return { fleet, document, places, ...(inLab && { lab: inLab }) };
}

/** Like `findClusters`, for commands that render manifests: they need the objects of the application's packages. */
export function findDeploymentTargets(
  file: string | undefined,
  contexts: Contexts,
  require?: (fleet: Fleet) => unknown,
): Promise<FleetPlaces> {
  return findClusters(file, contexts, require, undefined, loadFleetWithPackages);
}

/** Timeout for clusters that don't respond, if the caller sets none. */
const ANSWER_MS = 5_000;

/**
 * Connects once, and verifies that the cluster belongs to this site. A failed check is repeated on the next call. `siteOfCluster` maps the ID of a cluster to the site that
 * connected to it first.
 */
function ownCluster(
  open: () => Promise<AdministeredCluster>,
  owner: Ownership,
  siteOfCluster: Map<string, string>,
): Place["connect"] {
  let opened: Promise<AdministeredCluster> | undefined;
  let isOwn = false;
  return async (timeoutMs = ANSWER_MS) => {
    const cluster = await (opened ??= open());
    if (isOwn) return cluster;
    const signal = AbortSignal.timeout(timeoutMs);
    await requireOwn(cluster, owner, signal);
    const id = await clusterId(cluster, signal);
    const other = siteOfCluster.get(id ?? "") ?? owner.site;
    if (other !== owner.site) throw clusterShared(other, owner.site, "point to the same cluster");
    if (id !== undefined) siteOfCluster.set(id, owner.site);
    isOwn = true;
    return cluster;
  };
}

/** Returns the UID of the namespace kube-system, which identifies a cluster. Undefined if the login may not read it. */
async function clusterId(cluster: AdministeredCluster, signal: AbortSignal): Promise<string | undefined> {
  try {
    const namespace = await cluster.get({ apiVersion: "v1", kind: "Namespace", name: "kube-system" }, signal);
    return namespace?.metadata["uid"] as string | undefined;
  } catch (error) {
    if (error instanceof ClusterError && error.code === "refused") return undefined;
    throw error;
  }
}

function clusterShared(one: string, other: string, how: string): HoldfastError {
  const message = `the contexts of ${one} and ${other} ${how}, but each site needs its own cluster`;
  return new HoldfastError([
    { code: "cluster-foreign", message, hint: `Choose another one: --context ${other}=NAME.` },
  ]);
}

async function connectKnown(
  context: string,
  known: readonly string[],
  environment: NodeJS.ProcessEnv,
): Promise<AdministeredCluster> {
  if (!known.includes(context)) throw new ClusterError("unreachable", `your kubeconfig has no context ${context}`);
  const cluster = connectContext(context, environment);
  await cluster.logIn();
  return cluster;
}

async function runningLab(environment: NodeJS.ProcessEnv): Promise<LabStatus | undefined> {
  try {
    return await new LabClient(environment).status();
  } catch (error) {
    if (error instanceof HoldfastError) return undefined;
    throw error;
  }
}

async function defaultFile(lab: LabStatus | undefined): Promise<string> {
  return !lab || existsSync(DEFAULT_FILE) ? DEFAULT_FILE : labFile(lab);
}

async function labFile(lab: LabStatus): Promise<string> {
  // Relative to the folder where the lab was started.
  const there = await readlink(`/proc/${lab.supervisor}/cwd`).catch(() => ".");
  return resolve(there, lab.file);
}

function parseContext(text: string, before: Contexts): Contexts {
  const [, site, name] = /^([^=]+)=(.+)$/.exec(text) ?? [];
  if (site === undefined || name === undefined) throw new InvalidArgumentError("Expected SITE=NAME.");
  return { ...before, [site]: name };
}

/** Throws if a name from the command line is neither a site nor the witness. */
export function requireSites(fleet: Fleet, named: readonly string[]): void {
  const known = membersOf(fleet).map(({ name }) => name as string);
  const unknown = named.find((name) => !known.includes(name));
  if (unknown === undefined) return;
  const hint = suggest(unknown, known, "Its sites");
  const message = `the fleet has no site "${unknown}"`;
  throw new HoldfastError([{ code: "site-unknown", message, ...(hint !== undefined && { hint }) }]);
}

async function clustersUnknown(
  { fleet, document }: ParsedFleet,
  known: readonly string[],
  lab: LabStatus | undefined,
): Promise<HoldfastError> {
  const contexts = `your kubeconfig has no context named like one of its sites (it has ${known.join(", ") || "none"})`;
  const labState = lab === undefined ? "no lab is running" : `the running lab has the fleet "${lab.fleet}"`;
  const useLab =
    lab === undefined || lab.fleet === fleet.name ? "" : ` To use the lab, pass its fleet file: ${await labFile(lab)}`;
  return new HoldfastError([
    {
      code: "clusters-unknown",
      message: `found no clusters for the fleet "${fleet.name}" in ${document.file}: ${contexts}, and ${labState}`,
      hint: `Set the contexts: --context ${fleet.sites[0]?.name ?? "SITE"}=NAME.${useLab}`,
    },
  ]);
}
