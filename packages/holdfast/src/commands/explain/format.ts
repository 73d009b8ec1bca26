import type { Colors } from "picocolors/types";
import { wrapLine } from "../../terminal/wrap.ts";
import type { ClusterCheckTopic, RequirementTopic, RuleTopic, Topic } from "./topics.ts";

export interface Style {
  readonly colors: Colors;
  readonly columns: number;
}

/** Longer lines are hard to read, even on a wide terminal. */
const WIDEST = 100;
/** Minimum width of the description column. */
const ROOM = 40;

export function formatTopic(topic: Topic | RequirementTopic, style: Style): string {
  if (topic.kind === "requirement") return formatRequirement(topic, style);
  if (topic.kind === "rule") return formatRule(topic, style);
  if (topic.kind === "cluster-check") return formatHead(topic, style).join("\n");
  const { colors } = style;
  return [
    `${colors.red(colors.bold(`error[${topic.id}]`))} ${topic.meaning}`,
    "",
    ...section("How to fix it", wrap(topic.remedy, style), style),
  ].join("\n");
}

function formatHead({ id, severity, asks, why }: RuleTopic | ClusterCheckTopic, style: Style): string[] {
  const { colors } = style;
  const paint = severity === "error" ? colors.red : severity === "warning" ? colors.yellow : colors.cyan;
  return [
    `${paint(colors.bold(`${severity}[${id}]`))} ${colors.dim("(default severity; it can differ per finding)")}`,
    ...wrap(asks, style),
    "",
    ...section("Why", wrap(why, style), style),
  ];
}

function formatRule(topic: RuleTopic, style: Style): string {
  const { id, example, requirements } = topic;
  return [
    ...formatHead(topic, style),
    ...(example === undefined ? [] : section("Wrong", lines(example.broken), style)),
    ...(example === undefined ? [] : section("Right", lines(example.fixed), style)),
    ...(requirements.length === 0
      ? []
      : section(
          "Pattern",
          requirements.flatMap((one) => wrap(`${one.id}  ${one.text}`, style)),
          style,
        )),
    ...section(
      "To suppress it temporarily",
      lines(`checks:\n  suppress:\n    - { rule: ${id}, reason: why this is acceptable, until: 2027-12-31 }`),
      style,
    ),
  ].join("\n");
}

function formatRequirement({ id, text, rules }: RequirementTopic, style: Style): string {
  const checks = rules.flatMap((rule) => wrap(`${rule.id}: ${rule.asks}`, style));
  return [
    style.colors.bold(`requirement ${id}`),
    ...wrap(text, style),
    "",
    ...(rules.length === 0 ? ["No rule checks this requirement.", ""] : section("Rules that check it", checks, style)),
    `For its tests and documentation, see docs/pattern.md#${id.toLowerCase()}`,
    "",
  ].join("\n");
}

export function formatList(topics: readonly Topic[], { colors, columns }: Style): string {
  const width = Math.max(...topics.map((topic) => topic.id.length));
  const line = (topic: Topic) => {
    const [severity, text] = topic.kind === "problem" ? ["error", topic.meaning] : [topic.severity, topic.asks];
    return `  ${topic.id.padEnd(width)}  ${severity.padEnd(7)}  ${text}`;
  };
  // Align continuation lines with the description if there is room.
  const indent = " ".repeat(columns < width + 13 + ROOM ? 6 : width + 13);
  const of = (kind: Topic["kind"]) =>
    topics.filter((topic) => topic.kind === kind).flatMap((topic) => wrapLine(line(topic), columns, indent));
  return [
    colors.bold("Design rules: checked by `holdfast check`"),
    ...of("rule"),
    "",
    colors.bold("Cluster checks: run by `holdfast doctor`"),
    ...of("cluster-check"),
    "",
    colors.bold("Error codes: why a command failed"),
    ...of("problem"),
    "",
    "For details, run: holdfast explain RULE",
    "",
  ].join("\n");
}

function section(title: string, content: readonly string[], { colors }: Style): string[] {
  return [colors.bold(title), ...content.map((line) => `  ${line}`), ""];
}

function lines(text: string): string[] {
  return text.split("\n");
}

function wrap(text: string, { columns }: Style): string[] {
  const width = Math.max(40, Math.min(columns, WIDEST) - 2);
  const wrapped: string[] = [];
  for (const word of text.split(" ")) {
    const last = wrapped.at(-1);
    if (last !== undefined && last.length + 1 + word.length <= width) wrapped[wrapped.length - 1] = `${last} ${word}`;
    else wrapped.push(word);
  }
  return wrapped;
}
