import { formatDuration } from "@holdfast/fleet";
import type { SiteName } from "@holdfast/fleet";
import type { OperatorRequest, PossibleLoss } from "@holdfast/fleet/stored-formats";
import type { DatabaseState } from "@holdfast/postgres-agent/contract";
import { versionOf } from "./lease.ts";
import type { Lease } from "./lease.ts";
import { withCurrentTtl } from "./adaptive-ttl.ts";
import type { FailoverSettings } from "./settings.ts";
import { candidatesOf, takeoverDelayMs } from "./takeover.ts";
import { canSwitchOver } from "./transitions.ts";
import type { Transition } from "./transitions.ts";

/** State of the site that evaluates a request. */
export interface RequestContext {
  readonly lease: Lease | undefined;
  /** How long the lease has been unchanged, as observed by this site. */
  readonly unchangedMs: number;
  readonly database: DatabaseState | undefined;
  /** Why the register couldn't be read or changed; empty if it could. */
  readonly registerError: string;
  /** How long this request has waited for open transactions. */
  readonly waitedMs?: number;
}

export type RequestStep =
  | {
      readonly kind: "try";
      readonly transition: Transition;
      readonly message: string;
      readonly loss?: PossibleLoss;
    }
  /** The request is in progress, or blocked for the reason in `message`. */
  | { readonly kind: "wait"; readonly message?: string }
  | RequestResult;

export interface RequestResult {
  readonly kind: "done" | "refused" | "failed";
  /** A sentence without a final period. */
  readonly message: string;
  readonly loss?: PossibleLoss;
}

/**
 * Older requests are refused: a controller that was down must not carry out a request that the operator has forgotten. This is the only decision that
 * compares the wall clocks of two machines. If one is wrong, the request is refused, which is safe.
 */
const AGE_MAX_MS = 10 * 60_000;

/** How long a switchover waits for open transactions. */
const DRAIN_MS = 10_000;
const LISTED_MAX = 5;

/** Decides what to do with a request that hasn't been accepted yet. `now`: wall time of this site. */
export function evaluateRequest(
  request: OperatorRequest,
  context: RequestContext,
  settings: FailoverSettings,
  { rpoMs = 0 }: { readonly rpoMs?: number },
  now: Date,
): RequestStep {
  const { lease } = context;
  const { self, sites } = settings;
  if (!lease) return refused(`${self} can't read the lease of this store: ${context.registerError}`);
  const step = requestProgress(request, lease);
  if (step) return step;
  const ageMs = Math.abs(now.getTime() - Date.parse(request.at));
  if (!(ageMs <= AGE_MAX_MS))
    return refused(
      `the request was made at ${request.at}, which is more than 10 minutes from the time at ${self}. Check the clocks and try again`,
    );
  const to = sites.find((site) => site === request.to);
  if (to === undefined) return refused(`${request.to} is not a site of this store: its sites are ${sites.join(", ")}`);
  if (lease.phase === "serving" && lease.primary === to) return { kind: "done", message: `${to} is already primary` };
  return request.kind === "switchover"
    ? evaluateSwitchover(request, to, lease, context, self)
    : evaluateFailover(request, to, lease, context, settings, rpoMs, now);
}

function evaluateSwitchover(
  { id, reason, force }: OperatorRequest,
  to: SiteName,
  lease: Lease,
  { database, waitedMs = 0 }: RequestContext,
  self: SiteName,
): RequestStep {
  const { phase, primary, switchover, syncStandbys } = lease;
  if (phase === "electing") return refused("an election is in progress. Try again when it has finished");
  if (switchover) return refused(`a switchover to ${switchover.to} is in progress. Try again when it has finished`);
  if (!canSwitchOver(lease, to)) {
    const inSync = syncStandbys.length === 0 ? "No site is in sync" : `In sync: ${syncStandbys.join(", ")}`;
    return refused(
      `${to} is not in sync, so it may lack acknowledged commits. ${inSync}. Wait until \`holdfast status\` shows ${to} in sync`,
    );
  }
  const open = (self === primary && database?.transactions) || [];
  if (open.length > 0 && !force) {
    const listed = open.slice(0, LISTED_MAX).map(({ pid, application, openMs }) => {
      return `${application || "unnamed client"} (pid ${pid}, open for ${Math.round(openMs / 1000)} s)`;
    });
    if (open.length > LISTED_MAX) listed.push(`${open.length - LISTED_MAX} more`);
    const what = `${open.length === 1 ? "a long transaction" : `${open.length} long transactions`}: ${listed.join(", ")}`;
    if (waitedMs < DRAIN_MS) return { kind: "wait", message: `waiting up to ${formatDuration(DRAIN_MS)} for ${what}` };
    return refused(`the switchover would abort ${what}. End them and try again, or abort them with --force`);
  }
  const transition = { kind: "request-switchover", request: { to, request: id, reason } } as const;
  return { kind: "try", transition, message: `${primary} stops writes, then ${to} takes over without data loss` };
}

function evaluateFailover(
  { id, reason, acceptDataLoss, beyondRpo }: OperatorRequest,
  to: SiteName,
  lease: Lease,
  { unchangedMs, database }: RequestContext,
  settings: FailoverSettings,
  rpoMs: number,
  now: Date,
): RequestStep {
  const { self } = settings;
  const { phase, primary } = lease;
  if (self !== to) return refused(`a failover to ${to} must be requested at ${to}, not at ${self}`);
  if (candidatesOf(lease).includes(to))
    return refused(
      `${to} is in sync, so it takes over automatically and without data loss if ${primary} fails. Wait for the automatic failover`,
    );
  // An election restarts forever if its candidates have lost their data, and each restart resets the age of the lease. So during an election, wait for only one TTL.
  const expiresAfterMs = phase === "serving" ? takeoverDelayMs(lease, settings) : withCurrentTtl(settings, lease).ttlMs;
  if (unchangedMs < expiresAfterMs) {
    const waitMs = Math.ceil((expiresAfterMs - unchangedMs) / 1000) * 1000;
    return refused(
      phase === "serving"
        ? `the lease of ${primary} is still valid. If ${primary} runs, use \`holdfast switchover\`; if it is lost, try again in ${formatDuration(waitMs)}`
        : `an election among ${candidatesOf(lease).join(", ")} is in progress and will lose no data. Wait for it to finish`,
    );
  }
  if (database?.position === undefined) return refused(`the database of ${to} doesn't report any data`);
  const loss = possibleLoss(lease, to, unchangedMs, settings, now);
  const { description, exceedsRpo } = describeLoss(loss, lease, to, rpoMs);
  const missing = [
    ...(acceptDataLoss ? [] : ["--accept-data-loss"]),
    ...(exceedsRpo && !beyondRpo ? ["--beyond-rpo"] : []),
  ];
  if (missing.length > 0) return { ...refused(`${description}. To continue anyway, add ${missing.join(" ")}`), loss };
  const transition: Transition = {
    kind: "force",
    by: to,
    version: versionOf(lease),
    request: id,
    reason: `${reason}; an operator accepted that ${description}`,
  };
  return { kind: "try", transition, message: `${to} takes over: ${description}`, loss };
}

/** Returns the longest possible period of data loss. It ends when the last known primary had to stop writing. */
function possibleLoss(
  lease: Lease,
  to: SiteName,
  unchangedMs: number,
  settings: FailoverSettings,
  now: Date,
): PossibleLoss {
  const { behindSince, phase } = lease;
  const { holdMs } = withCurrentTtl(settings, lease);
  const since = behindSince?.[to];
  const lastMs = now.getTime() - unchangedMs + (phase === "serving" ? holdMs : 0);
  const untilMs = Math.max(lastMs, since === undefined ? lastMs : Date.parse(since));
  return { ...(since !== undefined && { since }), until: new Date(untilMs).toISOString() };
}

function describeLoss(
  { since, until }: PossibleLoss,
  { primary }: Lease,
  to: SiteName,
  rpoMs: number,
): { readonly description: string; readonly exceedsRpo: boolean } {
  const lost = `commits that ${primary} acknowledged`;
  const rpo = `the RPO of ${formatDuration(rpoMs)}`;
  if (since === undefined) {
    const description = `${lost} until ${until} are lost if ${to} doesn't have them; it is unknown whether that is within ${rpo}`;
    return { description, exceedsRpo: true };
  }
  const lastedMs = Date.parse(until) - Date.parse(since);
  const exceedsRpo = lastedMs > rpoMs;
  const measure = `${formatDuration(lastedMs)}, ${exceedsRpo ? "beyond" : "within"} ${rpo}`;
  return {
    description: `${lost} from ${since} to ${until} are lost if ${to} doesn't have them (${measure})`,
    exceedsRpo,
  };
}

/** Returns the progress of a request that the lease mentions, or undefined if the lease doesn't mention it. */
export function requestProgress(
  { id, kind, to }: Pick<OperatorRequest, "id" | "kind" | "to">,
  { primary, term, change, election, switchover }: Lease,
): { readonly kind: "wait" } | RequestResult | undefined {
  if (switchover?.request === id || election?.request === id) return { kind: "wait" };
  if (change.request !== id) return undefined;
  if (primary !== to) return { kind: "failed", message: `${primary} is primary: ${change.reason}` };
  const how = kind === "switchover" ? "without loss" : change.reason;
  return { kind: "done", message: `${to} is primary in term ${term}: ${how}` };
}

/** Returns the outcome of a request that is no longer in the lease. */
export function progressAfterRemoval({ kind, to }: Pick<OperatorRequest, "kind" | "to">, lease: Lease): RequestStep {
  const { phase, primary, change, syncStandbys } = lease;
  // Another election replaced the request. Its result shows how the request ended.
  if (phase === "electing") return { kind: "wait" };
  const failed = (message: string): RequestResult => ({ kind: "failed", message });
  if (primary === to) return failed(`${to} is primary, but because of a ${change.kind}: ${change.reason}`);
  if (kind === "switchover" && !syncStandbys.includes(to as SiteName))
    return failed(`${to} fell out of sync before it could take over. ${primary} is primary`);
  return failed(`the ${kind} timed out. ${primary} is primary: ${change.reason}`);
}

function refused(message: string): RequestResult {
  return { kind: "refused", message };
}
