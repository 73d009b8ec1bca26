import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import pg from "pg";
import { SeededRandom } from "../src/simulator/time/seeded-random.ts";
import { faultNamed, faults } from "./faults.ts";
import type { Fault } from "./faults.ts";
import { exampleWith, LabSession } from "./lab-session.ts";
import { storeUrls } from "./store-urls.ts";
import { Application } from "./torture/application.ts";
import { UniqueRatings } from "./unique-ratings.ts";
import { median } from "./median.ts";

const NAME_COLUMNS = 40;

export interface FaultTrial {
  readonly longestGapMs: number;
  /** The longest time without a committed transaction of three statements. Only measured with MongoDB's drivers. */
  readonly transactionGapMs?: number;
  readonly acknowledged: number;
  /** Confirmed writes that are missing after recovery. */
  readonly lost: number;
  /** Rows beyond one for each rating that was sent. */
  readonly countedTwice: number;
  /** Whether another site is primary afterwards. */
  readonly moved: boolean;
  /** From the end of the fault until both sites are in sync again, without a command. */
  readonly wholeAfterMs: number;
}

/**
 * Measures the effect of each fault on writes: `npm run bench -- failover [--engine documentdb] [--rate N] [--port N] [TRIALS] [FAULT ...]`. A client sends N ratings a second (default: 50), each unique, and
 * repeats what was not confirmed. Printed for each fault: the longest time between two confirmed writes (median and worst of the trials; without a fault
 * it is some 25 ms), and how many confirmed writes were lost or duplicated.
 * With `documentdb`, MongoDB clients at both sites send inserts, `$inc` and transactions instead. Exits with 1 if a write was lost or duplicated.
 */
export async function run(arguments_: readonly string[]): Promise<void> {
  const options = {
    engine: { type: "string", default: "postgresql" },
    rate: { type: "string", default: "50" },
    port: { type: "string", default: "18075" },
  } as const;
  const { values, positionals } = parseArgs({ args: [...arguments_], options, allowPositionals: true });
  const [trialsText, ...names] = positionals;
  const attempt = values.engine === "documentdb" ? tryFaultWithDrivers : tryFault;
  const trials = Number(trialsText ?? 10);
  const chosen = names.length === 0 ? faults : names.map(faultNamed);
  const lab = await LabSession.create({ port: Number(values.port), file: exampleWith(values.engine) });
  try {
    await lab.up();
    await untilBackupsTested(lab);
    console.log(
      [
        "fault",
        "no write: median",
        "worst",
        "confirmed",
        "lost",
        "twice",
        "moved",
        "whole after",
        "no transaction: median, worst",
      ]
        .map((title, index) => title.padEnd(index === 0 ? NAME_COLUMNS : 17))
        .join(""),
    );
    for (const fault of chosen) {
      if (fault.unavailable !== undefined)
        console.log(`${fault.name.padEnd(NAME_COLUMNS)}skipped: ${fault.unavailable}`);
      else print(fault.name, await repeatTrial(lab, () => attempt(lab, fault, Number(values.rate)), trials));
    }
  } finally {
    await lab.dispose();
  }
}

/** A new fleet takes and tests its first backups at once. That keeps this machine's CPUs busy, which would distort the first trials. */
async function untilBackupsTested(lab: LabSession): Promise<void> {
  const sites = (await lab.untilWhole()).sites.filter(({ role }) => role === "site");
  for (let attempt = 0; attempt < 60; attempt += 1) {
    const { stdout } = await lab.run("backups", lab.file);
    if (sites.every(({ name }) => stdout.includes(`test restore at ${name}: passed`))) return;
    await sleep(5000);
  }
  throw new Error("the first test restores didn't pass within 5 minutes");
}

async function repeatTrial(lab: LabSession, attempt: () => Promise<FaultTrial>, trials: number): Promise<FaultTrial[]> {
  const done: FaultTrial[] = [];
  for (let trial = 0; trial < trials; trial += 1) {
    // All sites share this machine, so the recovery from the previous trial may have delayed renewals and extended the lease.
    await lab
      .until(({ stores }) => stores[0]?.extendedTtlMs === undefined, 45_000)
      .catch(() => console.log("the lease is still extended, so this trial may take longer"));
    const outcome = await attempt();
    if (outcome.lost + outcome.countedTwice > 0) process.exitCode = 1;
    done.push(outcome);
  }
  return done;
}

/** Injects a fault while a client sends ratings. If `untilConfirmed` is set, a lost site or link is restored only after a new rating is confirmed. */
export async function tryFault(
  lab: LabSession,
  fault: Fault,
  perSecond: number,
  { untilConfirmed = false } = {},
): Promise<FaultTrial> {
  await fault.prepare?.({ lab });
  await lab.untilWhole();
  const earlier = await storedRatings(lab);
  const client = await UniqueRatings.start(lab.url, perSecond);
  let recovery, report;
  try {
    await client.untilNext();
    recovery = await inflict(lab, fault, untilConfirmed ? () => client.untilNext() : undefined);
    await client.untilNext();
  } finally {
    report = await client.stop();
  }
  const stored = await storedRatings(lab);
  const ids = new Set(stored);
  const expected = new Set([...earlier, ...report.acknowledged, ...report.unknown]);
  return {
    longestGapMs: report.longestGapMs,
    acknowledged: report.acknowledged.length,
    lost: [...earlier, ...report.acknowledged].filter((id) => !ids.has(id)).length,
    countedTwice: stored.length - [...ids].filter((id) => expected.has(id)).length,
    ...recovery,
  };
}

/** Both sites have clients, so a gap is a time in which neither could write. */
export async function tryFaultWithDrivers(lab: LabSession, fault: Fault): Promise<FaultTrial> {
  await fault.prepare?.({ lab });
  const application = await Application.start(await lab.untilWhole(), new SeededRandom(fault.name));
  try {
    await application.untilWorking();
    const from = performance.now();
    const recovery = await inflict(lab, fault);
    await application.untilWorking();
    const gaps = application.longestGapsMs(from);
    const { writes, lost, doubled } = await application.report();
    return {
      longestGapMs: gaps.writes,
      transactionGapMs: gaps.transfers,
      acknowledged: writes,
      lost,
      countedTwice: doubled,
      ...recovery,
    };
  } finally {
    await application.close();
  }
}

/** Lets the clients write for a second, causes the fault, and waits until the fleet has recovered. */
async function inflict(
  lab: LabSession,
  fault: Fault,
  untilHandled?: () => Promise<void>,
): Promise<Pick<FaultTrial, "moved" | "wholeAfterMs">> {
  await sleep(1000);
  const { stores, sites } = await lab.untilWhole();
  const primary = stores[0]?.primary ?? "";
  const standby = sites.find(({ role, name }) => role === "site" && name !== primary)?.name ?? "";
  const witness = sites.find(({ role }) => role === "witness")?.name ?? "";
  await fault.inflict({ lab, primary, standby, witness, ...(untilHandled && { untilHandled }) });
  const endedAt = performance.now();
  const after = await lab.untilWhole();
  return { moved: after.stores[0]?.primary !== primary, wholeAfterMs: Math.round(performance.now() - endedAt) };
}

/** The ids of all ratings, asked at the primary's site. */
export async function storedRatings(lab: LabSession): Promise<readonly string[]> {
  const { stores, sites } = await lab.status();
  const site = sites.find(({ name }) => name === stores[0]?.primary);
  if (!site) throw new Error("the store has no primary");
  const client = new pg.Client((await storeUrls(site)).readWrite);
  await client.connect();
  try {
    const found = await client.query<{ documents: boolean }>("select to_regclass('ratings') is null as documents");
    const text = found.rows[0]?.documents === true ? RATING_DOCUMENTS : "select id from ratings order by id";
    const { rows } = await client.query<{ id: string }>(text);
    return rows.map(({ id }) => id);
  } finally {
    await client.end();
  }
}

/** With MongoDB's API, ratings are documents, whose first field is `_id`: a length, a type, three letters and a zero, and 12 bytes. */
const RATING_DOCUMENTS = `select encode(substring(document::bytea from 10 for 12), 'hex') as id
  from documentdb_api.collection('ratings', 'ratings') order by id`;

function print(name: string, trials: readonly FaultTrial[]): void {
  const sum = (pick: (trial: FaultTrial) => number) => trials.reduce((total, trial) => total + pick(trial), 0);
  const gaps = trials.map(({ longestGapMs }) => longestGapMs);
  const transactionGaps = trials.flatMap(({ transactionGapMs }) => transactionGapMs ?? []);
  const figures = [
    `${median(gaps)} ms`,
    `${Math.max(...gaps)} ms`,
    String(sum(({ acknowledged }) => acknowledged)),
    String(sum(({ lost }) => lost)),
    String(sum(({ countedTwice }) => countedTwice)),
    `${trials.filter(({ moved }) => moved).length} of ${trials.length}`,
    `${(median(trials.map(({ wholeAfterMs }) => wholeAfterMs)) / 1000).toFixed(1)} s`,
    transactionGaps.length === 0 ? "–" : `${median(transactionGaps)} ms, ${Math.max(...transactionGaps)} ms`,
  ];
  console.log(name.padEnd(NAME_COLUMNS) + figures.map((figure) => figure.padEnd(17)).join(""));
}
