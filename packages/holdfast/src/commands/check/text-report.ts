import type { Colors } from "picocolors/types";
import { openFindings, suppressedFindings } from "@holdfast/check/check-report";
import type { CheckReport } from "@holdfast/check/check-report";
import type { Fleet } from "@holdfast/fleet";
import { countSeverities, diagnosticOfFinding } from "../../errors/diagnostic.ts";
import { sourceReader } from "../../fleet/fleet-file.ts";
import { formatDiagnostics } from "../../errors/problems.ts";
import { changeText } from "./change-text.ts";
import { wrapLine } from "../../terminal/wrap.ts";
import { predictionsText } from "./predictions-text.ts";
import type { TextStyle } from "./text-style.ts";

/** Text report: each finding with its source lines, then predictions, then a summary line. */
export function textReport(report: CheckReport, { quiet, ...style }: { readonly quiet: boolean } & TextStyle): string {
  const { colors, columns } = style;
  const open = openFindings(report);
  const shown = quiet ? open.filter(({ severity }) => severity === "error") : open;
  const findings =
    shown.length === 0 ? "" : `${formatDiagnostics(shown.map(diagnosticOfFinding), sourceReader(), colors, columns)}\n`;
  const rest = quiet ? "" : `${predictionsText(report, style)}${changeText(report, style)}`;
  return `${findings}${rest}${wrapLine(lastLine(report, colors), columns, "  ").join("\n")}\n`;
}

export function lastLine(report: CheckReport, colors: Colors): string {
  const open = openFindings(report);
  const mark = open.some(({ severity }) => severity === "error") ? colors.red("✗") : colors.green("✓");
  const counts = `${countSeverities(open.map(diagnosticOfFinding))}${countSuppressed(report)}`;
  return `${mark} ${colors.bold(report.file)}: ${describe(report.parsed.fleet)}: ${counts}`;
}

/** Shows `; 2 suppressed (1 error)`, so that accepted findings aren't forgotten. */
function countSuppressed(report: CheckReport): string {
  const suppressed = suppressedFindings(report);
  if (suppressed.length === 0) return "";
  return `; ${suppressed.length} suppressed (${countSeverities(suppressed.map(diagnosticOfFinding))})`;
}

function describe({ name, sites, witness, stores }: Fleet): string {
  const count = (number: number, one: string) => `${number} ${one}${number === 1 ? "" : "s"}`;
  return [
    `fleet ${name}`,
    count(sites.length, "site"),
    ...(witness ? ["a witness"] : []),
    count(stores.length, "store"),
  ].join(", ");
}
