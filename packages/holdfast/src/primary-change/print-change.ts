import type { ChangeReport } from "./request-change.ts";
import type { Terminal } from "../terminal/terminal.ts";

/** Prints the result of a request, and sets the exit code. */
export function printChange(report: ChangeReport, format: "text" | "json", terminal: Terminal): void {
  const { store, state, message, tookMs } = report;
  terminal.exitWith(state === "done" ? 0 : 1);
  if (format === "json") {
    terminal.out(`${JSON.stringify(report, undefined, 2)}\n`);
    return;
  }
  const { outColors: c } = terminal;
  const mark = state === "done" ? c.green("✓") : c.red("✗");
  const text = state === "done" ? message : `${state}: ${message}`;
  terminal.out(`${mark} ${c.bold(store)}: ${text}\n`);
  if (tookMs !== undefined)
    terminal.out(
      c.dim(`  It accepts writes again. Writes were interrupted for at most ${(tookMs / 1000).toFixed(1)} s.\n`),
    );
}
