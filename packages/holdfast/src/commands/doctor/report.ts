import type { ClusterFinding } from "@holdfast/check/cluster-checks";
import { version } from "@holdfast/fleet/base";
import { countSeverities, diagnosticJson, diagnosticOfFinding } from "../../errors/diagnostic.ts";
import type { Diagnostic } from "../../errors/diagnostic.ts";
import { sourceReader } from "../../fleet/fleet-file.ts";
import { formatDiagnostics } from "../../errors/problems.ts";
import type { Terminal } from "../../terminal/terminal.ts";
import type { Examined } from "./examined.ts";

export interface DoctorReport {
  readonly file: string;
  readonly fleet: string;
  readonly examined: readonly Examined[];
  readonly findings: readonly ClusterFinding[];
}

export function doctorText(
  { file, fleet, examined, findings }: DoctorReport,
  { outColors: colors, columns }: Pick<Terminal, "outColors" | "columns">,
): string {
  const diagnostics = [...examined.flatMap(problemOf), ...findings.map(diagnosticForPeople)];
  const isBad = diagnostics.some(({ severity }) => severity === "error");
  const width = Math.max(...examined.map(({ place }) => place.name.length));
  const sites = examined.map(({ place, observed, lost }) => {
    const name = place.name.padEnd(width);
    if (observed === undefined) return `  ${name}  ${colors.red(lost?.state ?? "")}`;
    const { version: release, objects } = observed;
    const nodes = objects.nodes?.length;
    return `  ${name}  Kubernetes ${release}${nodes === undefined ? "" : `, ${nodes} ${nodes === 1 ? "node" : "nodes"}`}`;
  });
  const mark = isBad ? colors.red("✗") : colors.green("✓");
  const answered = examined.filter(({ observed }) => observed !== undefined).length;
  return [
    ...(diagnostics.length === 0 ? [] : [formatDiagnostics(diagnostics, sourceReader(), colors, columns), ""]),
    ...sites,
    "",
    `${mark} ${colors.bold(file)}: fleet ${fleet}, ${answered} of ${examined.length} clusters examined: ${countSeverities(diagnostics)}`,
    "",
  ].join("\n");
}

/** `problems` has the shape that `holdfast check --format json` prints, and each names its site. */
export function doctorJson({ file, fleet, examined, findings }: DoctorReport): string {
  const problems = [
    ...examined.flatMap((each) => problemOf(each).map((one) => ({ site: each.place.name, ...diagnosticJson(one) }))),
    ...findings.map((finding) => ({ site: finding.site, ...diagnosticJson(diagnosticOfFinding(finding)) })),
  ];
  const clusters = examined.map(({ place: { name, role }, observed, lost }) => ({
    site: name,
    role,
    answers: observed !== undefined,
    problem: lost?.reason,
    version: observed?.version,
    clockOffsetMs: observed && Math.round(observed.clock.offsetMs),
    connections: observed?.contacts,
  }));
  return `${JSON.stringify({ holdfast: version, file, fleet, clusters, problems }, null, 2)}\n`;
}

/** The source lines around a site's name add no information here. */
function diagnosticForPeople(finding: ClusterFinding): Diagnostic {
  const { severity, code, message, hint = "", ...place } = diagnosticOfFinding(finding);
  return { severity, code, message, hint, ...(finding.isAboutFile ? place : {}) };
}

function problemOf({ place, lost }: Examined): Diagnostic[] {
  if (lost === undefined) return [];
  const code = lost.state === "refused" ? "cluster-refused" : "site-unreachable";
  const hint = `Try: kubectl --context ${place.context} version`;
  return [{ severity: "error", code, message: `${place.name}: ${lost.reason}`, hint }];
}
