import { setTimeout as sleep } from "node:timers/promises";
import pg from "pg";
import { SeededRandom } from "@holdfast/simulator";
import type { Fault } from "./faults.ts";
import type { LabSession } from "./lab-session.ts";
import { storeUrls } from "./store-urls.ts";
import { Application } from "./torture/application.ts";
import { UniqueRatings } from "./unique-ratings.ts";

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
