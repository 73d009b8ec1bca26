import type { SiteName } from "@holdfast/fleet";
import type { Manifest } from "@holdfast/kubernetes";
import type { SitePorts, SiteProgram, StartSite } from "@holdfast/simulator";
import { hostOf, lease, sites, voters } from "./fleet.ts";

/** Simple or deliberately broken controllers with known behaviour, for testing the simulator itself. */

const others = (self: SiteName): readonly SiteName[] => sites.filter((site) => site !== self);

/** Runs a loop with a timeout for each iteration. Errors don't end it. */
function every(ms: number, { clock }: SitePorts, turn: (signal: AbortSignal) => Promise<void>): SiteProgram {
  return {
    run: async (signal) => {
      while (!signal.aborted) {
        await turn(signal).catch(() => undefined);
        await clock.sleep(ms, signal);
      }
    },
  };
}

/** The first site is primary for ever, and its commits wait for all standbys. It loses nothing and never fails over. */
export const staticProgram: StartSite = (self, ports) =>
  every(200, ports, async (signal) => {
    const [primary] = sites;
    const desired = { term: 1, standbys: others(self) };
    if (self === primary)
      await ports.database.setDesired({ ...desired, role: "primary", syncStandbys: others(self) }, signal);
    else await ports.database.setDesired(standbyOf(primary!, 1), signal);
  });

/** A broken controller that promotes its site after a timeout, without a majority. Its commits wait for no standby. */
export const naiveProgram: StartSite = (self, ports) => {
  let term = 1;
  let primary = sites[0]!;
  let heard = ports.clock.now();
  return every(100, ports, async (signal) => {
    const impatient = new AbortController();
    void ports.clock.sleep(300).then(() => impatient.abort(new Error("no answer")));
    await ports.peers
      .connect(primary, signal)
      .then((cluster) => cluster.list({ apiVersion: "v1", kind: "ConfigMap" }, impatient.signal))
      .then(() => (heard = ports.clock.now()))
      .catch(() => undefined);
    if (primary !== self && ports.clock.now() - heard > 1000) {
      term += 1;
      primary = self;
    }
    const asPrimary = { role: "primary", term, syncStandbys: [], standbys: others(self) } as const;
    await ports.database.setDesired(primary === self ? asPrimary : standbyOf(primary, term), signal);
  });
};

/** A baseline for the cost of a controller: each renewal writes to every voter and calls the agent. Standbys watch a voter. */
export const loadProgram: StartSite = (self, ports) => {
  const reference = { apiVersion: "v1", kind: "ConfigMap", namespace: "holdfast-system", name: "register" };
  const manifest = (count: number): Manifest => ({
    ...reference,
    metadata: { name: "register", namespace: "holdfast-system", labels: { "holdfast.dev/register": "db" } },
    data: { state: JSON.stringify({ count, padding: "x".repeat(400) }) },
  });
  const known = new Map<SiteName, Manifest>();
  let count = 0;
  const write = async (voter: SiteName, signal: AbortSignal): Promise<void> => {
    const cluster = await ports.peers.connect(voter, signal);
    const before = known.get(voter) ?? (await cluster.get(reference, signal));
    try {
      const next = manifest(count);
      const { resourceVersion } = before?.metadata ?? {};
      const metadata = { ...next.metadata, ...(resourceVersion !== undefined && { resourceVersion }) };
      known.set(
        voter,
        before ? await cluster.replace({ ...next, metadata }, signal) : await cluster.create(next, signal),
      );
    } catch {
      known.delete(voter);
    }
  };
  if (self !== sites[0]) {
    const standby = staticProgram(self, ports);
    return {
      run: async (signal) => {
        const own = await ports.peers.connect(self, signal);
        const query = { apiVersion: "v1", kind: "ConfigMap", labelSelector: "holdfast.dev/register" };
        await Promise.all([own.follow(query, () => JSON.stringify(count), signal), standby.run(signal)]);
      },
    };
  }
  return every(lease.renewMs, ports, async (signal) => {
    count += 1;
    const bound = new AbortController();
    const asked = ports.clock.sleep(lease.ttlMs, bound.signal).then(() => bound.abort(new Error("too late")));
    await Promise.all(voters.map((voter) => write(voter, bound.signal)));
    bound.abort();
    await asked;
    const desired = { role: "primary", term: 1, syncStandbys: others(self), standbys: others(self) } as const;
    await ports.database.setDesired(desired, signal);
  });
};

function standbyOf(primary: SiteName, term: number) {
  return {
    role: "standby",
    term,
    upstream: { host: hostOf(primary), port: 15432 },
    syncStandbys: [],
    standbys: [],
  } as const;
}
