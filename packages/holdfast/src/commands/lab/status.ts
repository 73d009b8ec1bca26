import { drawLab, ownCommand } from "@holdfast/lab";
import type { LabStatus } from "@holdfast/lab";
import type { Terminal } from "../../terminal/terminal.ts";

/** Prints the live view once, without its footer. */
export function formatStatus(status: LabStatus, terminal: Terminal): string {
  const color = terminal.outColors.isColorSupported;
  return `${drawLab(status, { width: terminal.columns, height: 60, color, now: new Date(), isLive: false }).join("\n")}\n`;
}

export function emptySummary(status: LabStatus, file: string, { outColors: c }: Terminal): string {
  return [
    "",
    `${c.green("✓")} ${status.sites.length} empty clusters are ready`,
    "",
    `  Show the changes         ${ownCommand} plan ${file}`,
    `  Deploy                   ${ownCommand} apply ${file}`,
    `  Then open                ${c.cyan(c.underline(status.url))}`,
    `  Stop the lab             ${ownCommand} lab down`,
    "",
  ].join("\n");
}

export function readySummary(status: LabStatus, { outColors: c }: Terminal): string {
  const site = status.sites[0]?.name ?? "SITE";
  return [
    "",
    `${c.green("✓")} ${c.bold(status.fleet)} is ready after ${((status.readyAfterMs ?? 0) / 1000).toFixed(1)} s: ${c.cyan(c.underline(status.url))}`,
    "",
    `  Show the status    ${ownCommand} lab status`,
    `  Kill a site        ${ownCommand} lab kill ${site}`,
    `  Start it again     ${ownCommand} lab start ${site}`,
    `  Use kubectl        export KUBECONFIG=$(${ownCommand} lab kubeconfig ${site} --path)`,
    `  Stop the lab       ${ownCommand} lab down`,
    "",
  ].join("\n");
}
