import { spawn, spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { CONTROLLER_NAME, SYSTEM_NAMESPACE } from "@holdfast/fleet/cluster-objects";
import { connectKubeconfig } from "@holdfast/kubernetes/client";
import type { LabStatus } from "@holdfast/lab";
import { processesBelow } from "@holdfast/pocket-cluster";
import type { LabSession } from "./lab-session.ts";

export interface FaultSetting {
  readonly lab: LabSession;
  readonly primary: string;
  readonly standby: string;
  readonly witness: string;
  /** Resolves when a lost site or a cut link may return. By default, that is after a fixed time. */
  readonly untilHandled?: () => Promise<unknown>;
}

/** A fault in the lab. It has been injected and repaired when `inflict` resolves. */
export interface Fault {
  readonly name: string;
  /** Reason why the fault can't be injected on this machine. */
  readonly unavailable?: string;
  /** Establishes the fault's precondition. The torture test skips such faults. */
  readonly prepare?: (setting: Pick<FaultSetting, "lab">) => Promise<void>;
  readonly inflict: (setting: FaultSetting) => Promise<void>;
}

/** Long enough for all sites to react and settle. */
const LASTS_MS = 5000;

const canTrace = process.getuid?.() === 0 && spawnSync("strace", ["true"]).status === 0;

export const faults: readonly Fault[] = [
  {
    name: "primary's site killed",
    inflict: (setting) => lose(setting, setting.primary),
  },
  {
    name: "primary's site frozen for 30 s",
    inflict: async ({ lab, primary }) => {
      await lab.inflict("freeze", primary);
      await sleep(30_000);
      await lab.inflict("thaw", primary);
    },
  },
  {
    name: "primary's server process killed",
    inflict: async ({ lab, primary }) => {
      signal(await processes(lab, primary, isPostmaster), "SIGKILL");
      await sleep(LASTS_MS);
    },
  },
  {
    name: "link between the sites cut",
    inflict: async ({ lab, primary, standby, untilHandled }) => {
      await lab.inflict("cut", primary, standby);
      await Promise.all([untilHandled?.(), outlastLease(lab)]);
      await lab.inflict("heal", primary, standby);
    },
  },
  {
    // Longer than any client timeout, to show that the outage doesn't depend on the fault's duration.
    name: "link cut, users at the standby's site",
    prepare: ({ lab }) => putUsersAtStandby(lab),
    inflict: async ({ lab, primary, standby, untilHandled = () => sleep(4 * LASTS_MS) }) => {
      await lab.inflict("cut", primary, standby);
      await untilHandled();
      await lab.inflict("heal", primary, standby);
    },
  },
  {
    name: "primary cut off from everyone",
    inflict: async ({ lab, primary, standby, witness, untilHandled = () => outlastLease(lab) }) => {
      await Promise.all([lab.inflict("cut", primary, standby), lab.inflict("cut", primary, witness)]);
      await untilHandled();
      await Promise.all([lab.inflict("heal", primary, standby), lab.inflict("heal", primary, witness)]);
    },
  },
  {
    name: "witness killed",
    inflict: (setting) => lose(setting, setting.witness),
  },
  {
    name: "standby's site killed",
    inflict: (setting) => lose(setting, setting.standby),
  },
  {
    name: "primary's links flapping",
    inflict: async ({ lab, primary, standby, witness }) => {
      for (let second = 0; second < 8; second += 1) {
        const order = second % 2 === 0 ? "cut" : "heal";
        await Promise.all([lab.inflict(order, primary, standby), lab.inflict(order, primary, witness), sleep(1000)]);
      }
    },
  },
  {
    name: "primary's controllers killed",
    inflict: async ({ lab, primary }) => {
      signal(await processes(lab, primary, isController), "SIGKILL");
      await sleep(LASTS_MS);
      // Resets the pod's restart backoff, which would grow to minutes over several trials.
      await deletePods(lab, primary, `${CONTROLLER_NAME}-`);
      await scaleControllers(lab, primary, 1);
    },
  },
  {
    name: "leader of two controllers killed",
    prepare: async ({ lab }) => scaleControllers(lab, (await lab.untilWhole()).stores[0]?.primary ?? "", 1),
    inflict: async ({ lab, primary }) => {
      const leader = await processes(lab, primary, isController);
      await scaleControllers(lab, primary, 2);
      await sleep(LASTS_MS);
      signal(leader, "SIGKILL");
      await sleep(LASTS_MS);
      await scaleControllers(lab, primary, 1);
    },
  },
  {
    // One of them is the leader. It continues with an expired lease, which the other one has renewed meanwhile.
    name: "two controllers paused in turn",
    inflict: async ({ lab, primary }) => {
      await scaleControllers(lab, primary, 2);
      for (const pid of await processes(lab, primary, isController)) {
        await sleep(LASTS_MS / 2);
        signal([pid], "SIGSTOP");
        await sleep(LASTS_MS / 2);
        signal([pid], "SIGCONT");
      }
    },
  },
  {
    name: "primary's database pod deleted",
    inflict: async ({ lab, primary }) => {
      await deletePods(lab, primary, "ratings-db-");
      await sleep(LASTS_MS);
    },
  },
  {
    name: "primary's controller deleted",
    inflict: async ({ lab, primary }) => {
      await deletePods(lab, primary, `${CONTROLLER_NAME}-`);
      await sleep(LASTS_MS);
    },
  },
  {
    // The process keeps running, so the agent must detect the hang itself.
    name: "primary's postmaster stopped",
    inflict: async ({ lab, primary }) => {
      await stopUntilKilled(await processes(lab, primary, isPostmaster));
    },
  },
  {
    name: "primary's server slow",
    inflict: async ({ lab, primary }) => {
      const server = await processes(lab, primary, isOfServer);
      for (let turn = 0; turn < LASTS_MS / 100; turn += 1) {
        signal(server, "SIGSTOP");
        await sleep(80);
        signal(server, "SIGCONT");
        await sleep(20);
      }
    },
  },
  {
    name: "standby's server stopped",
    inflict: async ({ lab, standby }) => {
      const server = await processes(lab, standby, isOfServer);
      signal(server, "SIGSTOP");
      await sleep(LASTS_MS);
      signal(server, "SIGCONT");
    },
  },
  {
    name: "20 busy neighbours",
    inflict: async () => {
      const neighbours = Array.from({ length: 20 }, () => spawn("sh", ["-c", "while :; do :; done"]));
      await sleep(2 * LASTS_MS);
      for (const neighbour of neighbours) neighbour.kill("SIGKILL");
    },
  },
  {
    name: "switchover by command",
    inflict: async ({ lab, standby }) => {
      // Clients keep writing, and a fault doesn't wait for their transactions.
      const { exitCode, stdout, stderr } = await lab.run("switchover", "ratings-db", "--to", standby, "--force");
      if (exitCode !== 0) throw new Error(`the switchover failed: ${stdout}${stderr}`);
    },
  },
  ...(["primary", "standby"] as const).flatMap((role) => [
    diskFault(role, "full", "pwrite64,pwritev,fallocate,fsync,fdatasync", "error=ENOSPC"),
    diskFault(role, "slow", "fsync,fdatasync", "delay_enter=400ms"),
  ]),
];

export function faultNamed(name: string): Fault {
  const fault = faults.find((each) => each.name === name);
  if (fault !== undefined) return fault;
  throw new Error(`unknown fault "${name}". Choose from:\n${faults.map((each) => each.name).join("\n")}`);
}

/** Makes system calls of a site's agent and server fail or wait, with strace's `inject`. Other sites on the same disk aren't affected. */
function diskFault(role: "primary" | "standby", state: string, calls: string, effect: string): Fault {
  return {
    name: `${role}'s disk ${state}`,
    ...(canTrace ? {} : { unavailable: "needs strace and root" }),
    inflict: async (setting) => {
      const traced = (await processes(setting.lab, setting[role], isOfDatabase)).map((pid) => `--attach=${pid}`);
      const tracer = spawn("strace", ["--follow-forks", `--trace=${calls}`, `--inject=${calls}:${effect}`, ...traced]);
      const output = text(tracer.stderr);
      await sleep(LASTS_MS);
      tracer.kill();
      if (!/INJECTED|DELAYED/.test(await output)) throw new Error(`strace changed no system call: ${await output}`);
    },
  };
}

/** Ensures that the primary isn't at the site that serves the users. */
async function putUsersAtStandby(lab: LabSession): Promise<void> {
  // The lab resolves DNS only when a request arrives, so keep sending requests.
  const visits = setInterval(() => void fetch(lab.url).catch(() => undefined), 250);
  try {
    const { stores } = await lab.untilWhole();
    // An earlier fault may have moved the users. They return when their preferred site is in sync, so wait for routing to settle.
    let at: string | undefined;
    await lab.untilSteady(({ answeredBy }) => {
      const before = at;
      at = answeredBy[0];
      return at === before;
    }, 2 * LASTS_MS);
    const to = stores[0]?.sites.find(({ site }) => site !== at)?.site ?? "";
    if (stores[0]?.primary !== to) {
      const { exitCode, stderr } = await lab.run("switchover", stores[0]?.name ?? "", "--to", to);
      if (exitCode !== 0) throw new Error(stderr);
    }
    await lab.untilSteady(
      ({ stores: [store], answeredBy: [users] }) => store?.primary === to && users !== to,
      LASTS_MS,
    );
    await lab.untilWhole();
  } finally {
    clearInterval(visits);
  }
}

/** Resolves when the site has exactly this many controller pods, and all are ready. */
export async function scaleControllers(lab: LabSession, site: string, replicas: number): Promise<void> {
  const name = CONTROLLER_NAME;
  const siteOf = ({ sites }: LabStatus) => sites.find((each) => each.name === site);
  const cluster = await connectKubeconfig(siteOf(await lab.status())?.kubeconfig ?? "");
  try {
    const found = await cluster.get({ apiVersion: "apps/v1", kind: "Deployment", namespace: SYSTEM_NAMESPACE, name });
    if (found === undefined) throw new Error(`${site} has no controller`);
    // Without a version, the update can't conflict with a status update.
    const { resourceVersion: _, ...metadata } = found.metadata;
    await cluster.replace({ ...found, metadata, spec: { ...(found["spec"] as object), replicas } });
  } finally {
    cluster.close();
  }
  await lab.until((status) => {
    const pods = siteOf(status)?.pods.filter((pod) => pod.name.startsWith(name)) ?? [];
    return pods.length === replicas && pods.every(({ ready }) => ready);
  });
}

/** Deletes pods, like an eviction or a node drain. */
async function deletePods(lab: LabSession, site: string, prefix: string): Promise<void> {
  const { kubeconfig, pods = [] } = (await lab.status()).sites.find(({ name }) => name === site) ?? {};
  const selected = pods.filter(({ name }) => name.startsWith(prefix));
  if (selected.length === 0) throw new Error(`no pod at ${site} starts with ${prefix}`);
  const cluster = await connectKubeconfig(kubeconfig ?? "");
  try {
    for (const { namespace, name } of selected)
      await cluster.delete({ apiVersion: "v1", kind: "Pod", namespace, name });
  } finally {
    cluster.close();
  }
}

/** Ignores processes that have already exited. */
function signal(pids: readonly number[], name: NodeJS.Signals): readonly number[] {
  return pids.filter((pid) => {
    try {
      return process.kill(pid, name);
    } catch {
      return false;
    }
  });
}

/** Repeats the signal, because an overlapping fault may continue the processes. */
async function stopUntilKilled(pids: readonly number[]): Promise<void> {
  const deadline = performance.now() + 120_000;
  while (signal(pids, "SIGSTOP").length > 0) {
    if (performance.now() > deadline) throw new Error("the agent didn't kill the stopped server within 2 minutes");
    await sleep(50);
  }
}

/** On a busy machine, the lease may be longer than a fault usually lasts. */
async function outlastLease(lab: LabSession): Promise<void> {
  await sleep(LASTS_MS + ((await lab.status()).stores[0]?.extendedTtlMs ?? 0));
}

async function lose({ lab, untilHandled = () => outlastLease(lab) }: FaultSetting, site: string): Promise<void> {
  await lab.inflict("kill", site);
  await untilHandled();
  await lab.inflict("start", site);
}

/** Throws if there are none, because the fault would have no effect. */
async function processes(
  lab: LabSession,
  site: string,
  select: (commandLine: string) => boolean,
): Promise<readonly number[]> {
  const below = await processesBelow(join(lab.folder, "lab", "sites", site));
  const pids = below.map(({ pid }) => pid).filter((pid) => select(commandLineOf(pid)));
  if (pids.length === 0) throw new Error(`no process at ${site} matches ${select.name}`);
  return pids;
}

function commandLineOf(pid: number): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, "utf8").replaceAll("\0", " ");
  } catch {
    return "";
  }
}

/** DocumentDB's server is started through a loader, so its children keep the postmaster's arguments after their own title. Restored servers have other folders. */
const isPostmaster = (commandLine: string): boolean => /^(?!.*postgres: ).*postgres -D .*\/data $/.test(commandLine);
const isOfServer = (commandLine: string): boolean => /postgres(:| -D )/.test(commandLine);
const isController = (commandLine: string): boolean => commandLine.includes("/controller.js");
const isOfDatabase = (commandLine: string): boolean => /postgres(-agent|:| -D )/.test(commandLine);
