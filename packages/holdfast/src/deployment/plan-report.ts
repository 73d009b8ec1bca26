import { isUpToDate } from "@holdfast/deploy/rollout";
import type { SitePlan } from "@holdfast/deploy/rollout";
import { effectsOf } from "@holdfast/deploy/rollout/decisions";
import type { Effect, ObjectChange, ShownField } from "@holdfast/deploy/rollout/decisions";
import { describeReference } from "@holdfast/fleet/cluster-objects";
import type { LeftAddon } from "./addons.ts";
import type { LostSite } from "../fleet/read-site-statuses.ts";
import type { ObservedFleet } from "./target-sites.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Output of `--format json`. */
export interface PlanReport {
  readonly fleet: string;
  readonly sites: readonly {
    readonly site: string;
    /** `unfinished`: everything was applied, but the rollout was interrupted before it ended. */
    readonly state: "up-to-date" | "differs" | "unfinished" | LostSite["state"];
    readonly reason?: string;
    readonly changes: readonly ObjectChange[];
    readonly effects: readonly Effect[];
  }[];
  /** Add-ons that keep running although they were removed from the fleet file. `apply` doesn't remove them. */
  readonly leftAddons: readonly LeftAddon[];
}

export function planReport(fleet: string, { plans, unreachable, leftAddons = [] }: ObservedFleet): PlanReport {
  return {
    fleet,
    leftAddons,
    sites: [
      ...plans.map((plan) => ({
        site: plan.site.name,
        state: stateOf(plan),
        changes: plan.changes,
        effects: effectsOf(plan.changes, plan.primaryOf),
      })),
      ...unreachable.map((lost) => ({ ...lost, changes: [], effects: [] })),
    ],
  };
}

function stateOf(plan: SitePlan): "up-to-date" | "differs" | "unfinished" {
  if (plan.changes.length > 0) return "differs";
  return isUpToDate(plan) ? "up-to-date" : "unfinished";
}

const MARKS = { create: "+", change: "~", replace: "±", delete: "-", refused: "✗" } as const;
/** Limits the list of new objects, because a first deployment creates dozens. */
const CREATED_SHOWN = 5;

export function formatPlan(
  { sites, leftAddons }: PlanReport,
  { details, outColors: c }: { readonly details: boolean } & Pick<Terminal, "outColors">,
): string {
  const colors = { create: c.green, change: c.yellow, replace: c.yellow, delete: c.red, refused: c.red };
  const lines = sites.flatMap(({ site, state, reason, changes, effects }) => {
    const name = c.bold(site);
    if (state === "up-to-date") return [`${name}  up to date`];
    if (state === "unfinished")
      return [`${name}  applied, but the rollout was interrupted: the next apply completes it`];
    if (reason !== undefined) return [`${name}  ${c.red(state)}: ${reason}`];
    const created = changes.filter(({ action }) => action === "create");
    const isLong = !details && created.length > CREATED_SHOWN;
    const shown = isLong ? changes.filter(({ action }) => action !== "create") : changes;
    return [
      name,
      ...(isLong ? [`  ${c.green("+")} ${created.length} new objects: ${countKinds(created)}`] : []),
      ...shown.flatMap((change) => {
        const { action, reference, fields, reason: why } = change;
        const what = `  ${colors[action](MARKS[action])} ${describeReference(reference)}`;
        const summary = why ?? (details ? undefined : summarize(fields));
        return [
          summary === undefined ? what : `${what}: ${summary}`,
          ...fields
            .filter(({ setBy }) => details || setBy !== undefined)
            .map((field) => `      ${describeField(field)}`),
        ];
      }),
      ...effects.map((effect) => `  ${c.yellow("!")} ${describeEffect(effect)}`),
    ];
  });
  const left = leftAddons.flatMap(({ site, addon, remove }) => [
    "",
    `${c.yellow("!")} ${c.bold(site)} still runs the add-on ${addon}, which is no longer in the fleet file.`,
    `  If no other application uses it, remove it: ${remove}`,
  ]);
  return `${[...lines, ...left].join("\n")}\n`;
}

function countKinds(changes: readonly ObjectChange[]): string {
  const counts = new Map<string, number>();
  for (const { reference } of changes) counts.set(reference.kind, (counts.get(reference.kind) ?? 0) + 1);
  return [...counts].map(([kind, count]) => (count === 1 ? kind : `${kind} (${count})`)).join(", ");
}

/** These fields follow from another change that is shown. */
const FOLLOWING = new Set(["holdfast.dev/config-digest", "app.kubernetes.io/version"]);

/** Shows the names of changed fields without their paths. */
function summarize(fields: readonly ShownField[]): string | undefined {
  if (fields.length === 0) return undefined;
  const significant = fields.filter(({ name, path }) => !FOLLOWING.has(name) && !path.endsWith(".configMapRef.name"));
  const [only, second] = significant;
  if (only === undefined) return "its configuration changed";
  if (second === undefined && isShort(only.from) && isShort(only.to)) return `${only.name} ${values(only)}`;
  const [first, ...others] = new Set(significant.map(({ name }) => name));
  return [first, ...others.slice(0, 2), ...(others.length > 2 ? [`${others.length - 2} more`] : [])].join(", ");
}

function isShort(value: unknown): boolean {
  return typeof value === "string" ? value.length <= 80 : typeof value !== "object";
}

function describeField({ path, setBy, ...field }: ShownField): string {
  const by = setBy === undefined ? "" : ` (set by ${setBy.manager}${setBy.at === undefined ? "" : ` at ${setBy.at}`})`;
  return `${path}: ${values(field)}${by}`;
}

function values({ from, to }: Pick<ShownField, "from" | "to">): string {
  const text = (value: unknown): string => (typeof value === "string" ? value : JSON.stringify(value));
  if (from === undefined) return text(to);
  return to === undefined ? `${text(from)} → removed` : `${text(from)} → ${text(to)}`;
}

function describeEffect(effect: Effect): string {
  return effect.kind === "switchover"
    ? `the primary of ${effect.store} restarts: another site takes over`
    : `${effect.workload} restarts, pod by pod`;
}
