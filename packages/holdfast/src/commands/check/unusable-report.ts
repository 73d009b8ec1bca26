import type { UnusableFile } from "@holdfast/check/check-report";
import { HoldfastError } from "@holdfast/fleet/base";
import { diagnosticJson, diagnosticOf } from "../../errors/diagnostic.ts";
import { sourceReader } from "../../fleet/fleet-file.ts";
import { formatDiagnostics } from "../../errors/problems.ts";
import type { Format } from "./format.ts";

/** Report for a file that can't be used. Pipelines read the report, not stderr: an empty or old report would look like success. */
export async function unusableReport(unusable: UnusableFile, format: Format): Promise<string> {
  const diagnostics = unusable.problems.map(diagnosticOf);
  switch (format) {
    case "text": {
      const { default: pc } = await import("picocolors");
      return formatDiagnostics(diagnostics, sourceReader(), pc.createColors(false));
    }
    case "json":
      return `${JSON.stringify({ problems: diagnostics.map(diagnosticJson) }, null, 2)}\n`;
    case "sarif": {
      const { unusableSarif } = await import("@holdfast/check/check-report/sarif");
      const { uriOf } = await import("./file-uri.ts");
      return unusableSarif(unusable, (file) => uriOf(file, process.cwd()));
    }
    case "junit":
      return (await import("@holdfast/check/check-report/junit")).unusableJunit(unusable);
    case "html":
      return (await import("@holdfast/check/check-report/html")).unusableHtml(unusable);
  }
}

/** Returns the problems of the fleet file, or undefined for other errors. */
export function problemsOf(error: unknown, file: string): UnusableFile | undefined {
  return error instanceof HoldfastError ? { file, problems: error.problems } : undefined;
}
