import type { Colors } from "picocolors/types";
import { ago, bytes } from "@holdfast/lab";
import type { BackupLine } from "../../backups/backup-report.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import { wrapLine } from "../../terminal/wrap.ts";
import type { Silence } from "../../fleet/read-site-statuses.ts";
import type {
  FleetSummary,
  MemberSummary,
  ReplicaSetSummary,
  SiteSummary,
  StoreAtSite,
  StoreSummary,
} from "./summary.ts";

interface Style {
  readonly c: Colors;
  /** Width of the labels. */
  readonly width: number;
  readonly now: Date;
}

/** Formats `holdfast status`: each store's writability and replicas, then each site's health verdicts and DNS answers. */
export function formatSummary(
  { fleet, sites, stores, replicaSets, backups = [] }: FleetSummary & { readonly backups?: readonly BackupLine[] },
  { outColors: c, columns }: Pick<Terminal, "outColors" | "columns">,
  now: Date,
): string {
  const style: Style = { c, width: Math.max(LABEL, ...sites.map(({ site }) => site.length)), now };
  const count = sites.filter(({ responds }) => responds).length;
  const reporting = `${count} of ${sites.length} sites report`;
  const head = `${c.bold(fleet)}: ${count === sites.length ? c.green(`all ${count} sites report`) : (count === 0 ? c.red : c.yellow)(reporting)}`;
  const blocks = [
    ...stores.map((store) => storeBlock(store, style)),
    ...replicaSets.map((set) => replicaSetBlock(set, style)),
    ...[...new Set(backups.map(({ store }) => store))].map((name) => [
      c.bold(`backups of ${name}`),
      ...backups
        .filter(({ store }) => store === name)
        .map(({ healthy, text }) => `  ${healthy ? text : c.yellow(text)}`),
    ]),
    [c.bold("sites"), ...sites.flatMap((site) => [siteLine(site, style), ...voterLines(site, style)])],
  ];
  const indent = " ".repeat(style.width + 4);
  const wrapped = (lines: readonly string[]) => lines.flatMap((line) => wrapLine(line, columns, indent));
  return `${[[head], ...blocks].map((lines) => wrapped(lines).join("\n")).join("\n\n")}\n`;
}

const LABEL = 11;

function storeBlock(store: StoreSummary, { c, width, now }: Style): readonly string[] {
  const line = (label: string, text: string) => `  ${c.dim(label.padEnd(width))}  ${text}`;
  const { change, leaseMs, extendedTtlMs, aloneSince, switchover, syncStandbys, reason } = store;
  return [
    `${c.bold(store.name)}: ${writableText(store, c)}`,
    line("primary", primaryText(store, c)),
    line("in sync", syncStandbys.length === 0 ? c.yellow("no standby") : syncStandbys.join(", ")),
    ...(leaseMs === undefined || leaseMs > 0 ? [] : [line("lease", c.red("expired"))]),
    ...(extendedTtlMs === undefined
      ? []
      : [
          line(
            "lease",
            c.yellow(`extended to ${extendedTtlMs / 1000} s after late renewals, so a failover takes longer`),
          ),
        ]),
    ...(aloneSince === undefined
      ? []
      : [line("alone", c.yellow(`no standby since ${aloneSince}: new commits are on one site only`))]),
    ...(switchover ? [line("switchover", `in progress, to ${switchover.to}: ${switchover.reason}`)] : []),
    ...(change ? [line("last change", changeText(change, now))] : []),
    ...(reason === "" ? [] : [line("problem", c.yellow(reason))]),
    ...store.sites.map((each) => line(each.site, placeText(each, store, c, now))),
    ...store.silent.map((site) => line(site, c.red("no report"))),
  ];
}

function replicaSetBlock(set: ReplicaSetSummary, { c, width }: Style): readonly string[] {
  const { name, writable, votes, copies, members } = set;
  const hasPrimary = members.some(({ state }) => state === "primary");
  const line = (label: string, text: string) => `  ${c.dim(label.padEnd(width))}  ${text}`;
  const problem = hasPrimary ? "has a primary, but writes with w: majority wait for more members" : "has no primary";
  const paint = votes.present === votes.all ? c.green : votes.present >= votes.needed ? c.yellow : c.red;
  return [
    `${c.bold(name)}: ${writable ? c.green("accepts writes") : c.red(problem)}`,
    line("votes", `${paint(`${votes.present} of ${votes.all}`)}; a primary needs ${votes.needed}`),
    line("copies", `${copies.present}; a write with w: majority needs ${copies.needed}`),
    ...members.map((member) => line(member.site, memberText(member, c))),
  ];
}

function memberText({ host, votes, state, reason }: MemberSummary, c: Colors): string {
  const isLost = state === "unknown" || state === "unreachable";
  const text = state === "unknown" ? "no report" : state === "other" ? "running, but not in sync" : state;
  const shown = isLost ? c.red(text) : state === "primary" ? c.bold(text) : text;
  return `${shown}, ${votes === 1 ? "1 vote" : "no vote"}, ${host}${reason === undefined ? "" : c.dim(`: ${reason}`)}`;
}

function writableText({ writable, phase, primary, sites, durability }: StoreSummary, c: Colors): string {
  const reports = sites.some(({ site, silence }) => site === primary && !silence);
  if (phase === "serving" && !reports) return c.red("its primary doesn't report whether it accepts writes");
  if (!writable) return c.red("doesn't accept writes");
  return durability === "replicated" ? c.green("accepts writes") : c.yellow("accepts writes, but has no standby");
}

function primaryText({ primary, term, phase, sites }: StoreSummary, c: Colors): string {
  if (primary === undefined) return c.red("unknown");
  const inTerm = `in term ${term ?? 0}`;
  if (phase === "electing") return c.yellow(`none: electing ${inTerm}; the last was ${primary}`);
  const isOld = sites.every(({ silence }) => silence);
  return `${c.bold(primary)} ${inTerm}${isOld ? c.yellow(", according to its last report") : ""}`;
}

function changeText({ kind, from, at, reason }: NonNullable<StoreSummary["change"]>, now: Date): string {
  const when = `${ago(now.getTime() - Date.parse(at))} (${at})`;
  if (kind === "begun") return `none since the store was created ${when}`;
  const origin = from === undefined ? "" : ` from ${from}`;
  return `${kind}${origin} ${when}: ${reason}`;
}

function placeText(
  { site, role, ageMs, behind, term, streaming, lagBytes, setAside = [], certificate, reason, silence }: StoreAtSite,
  { primary, reason: shown }: StoreSummary,
  c: Colors,
  now: Date,
): string {
  const kept =
    setAside.length > 0 ? [c.yellow(`has writes that no other server has, saved in ${setAside.join(", ")}`)] : [];
  const last = role === "unknown" ? `primary in term ${term ?? 0}` : role;
  if (silence) return [c.red(silenceText(silence)), `it was ${last}`, ...kept].join("; ");
  if (role === "unknown")
    return [
      c.yellow(`was primary in term ${term ?? 0}, according to its last report ${ago(ageMs ?? 0)}`),
      ...kept,
    ].join("; ");
  const parts = [
    role === "primary" ? c.bold(role) : role,
    ...(role === "standby" ? [streaming === true ? "streaming" : c.yellow("not streaming")] : []),
    ...(lagBytes === undefined ? [] : [`${bytes(lagBytes)} behind`]),
    ...(behind ? [c.yellow(term === undefined ? "doesn't have the current term yet" : `still in term ${term}`)] : []),
    ...kept,
    ...(certificate === undefined ? [] : expiryText(certificate, c, now)),
  ];
  const why = reason === "" || (site === primary && reason === shown) ? "" : c.dim(`: ${reason}`);
  return `${parts.join(", ")}${why}`;
}

const DAY_MS = 86_400_000;

/** Standbys and applications refuse a server with an expired certificate. */
function expiryText(
  { expiresAt, renewBy }: { readonly expiresAt: string; readonly renewBy: string },
  c: Colors,
  now: Date,
): readonly string[] {
  const days = Math.floor((Date.parse(expiresAt) - now.getTime()) / DAY_MS);
  if (now < new Date(renewBy)) return [];
  const when = days < 0 ? c.red("its certificate has expired") : c.yellow(`its certificate expires in ${days} days`);
  return [`${when} (\`holdfast rotate\` renews it, unless you manage it yourself)`];
}

function silenceText({ since, lastedMs }: Silence): string {
  return `no report since ${since}, ${ago(lastedMs)}`;
}

/** Shows only voters that can't be reached. */
function voterLines({ voters }: SiteSummary, { c, width }: Style): readonly string[] {
  return Object.entries(voters).flatMap(([voter, { reached, reason, since }]) =>
    reached
      ? []
      : [
          `  ${" ".repeat(width)}  ${c.red(`can't reach the voter at ${voter}`)}: ${reason} ${c.dim(`(since ${since})`)}`,
        ],
  );
}

function siteLine(summary: SiteSummary, { c, width }: Style): string {
  const { site, role, responds, problem, silence, verdicts, downReasons, answers } = summary;
  const name = `  ${c.dim(site.padEnd(width))}  `;
  if (silence) return `${name}${c.red(silenceText(silence))}; check its controller`;
  if (!responds) return `${name}${c.red("no report")}${c.dim(`: ${problem ?? ""}`)}`;
  const seen = Object.entries(verdicts).map(([other, state]) => {
    const paint = state === "up" ? c.green : state === "down" ? c.red : c.yellow;
    const reason = downReasons?.[other];
    return `${other} ${paint(state)}${reason ? c.dim(` (health probe: ${reason})`) : ""}`;
  });
  const resolved = Object.entries(answers).map(
    ([host, addresses]) => `${host} ${addresses.length === 0 ? c.red("has no address") : `is ${addresses.join(", ")}`}`,
  );
  return `${name}${[...(role === "witness" ? ["witness"] : []), `sees ${seen.join(", ") || "no site yet"}`, ...resolved].join("; ")}`;
}
