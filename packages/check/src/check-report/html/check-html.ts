import { version } from "@holdfast/fleet/base";
import type { CheckReport } from "../check-report.ts";
import { openFindings, suppressedFindings } from "../check-report.ts";
import { capacitySection } from "./capacity-section.ts";
import { capabilitySection } from "./capability-section.ts";
import { changeSection } from "./change-section.ts";
import { figuresSection } from "./figures-section.ts";
import { findingsSection } from "./findings-section.ts";
import { fleetPicture } from "./fleet-picture.ts";
import { fleetSvg } from "./fleet-svg.ts";
import { markup } from "./markup.ts";
import type { Markup } from "./markup.ts";
import { recoverySection } from "./recovery-section.ts";
import { reportPage } from "./report-page.ts";
import { summaryCards, verdictOf } from "./summary-cards.ts";
import { weakPointsOf } from "./weak-points.ts";
import type { Weakness } from "./weak-points.ts";

/**
 * A self-contained page without scripts or external fonts and pictures, so that it can be mailed, archived, and read
 * offline. Contains no date: the output is reproducible.
 */
export function checkHtml(report: CheckReport): string {
  const { fleet } = report.parsed;
  const { mark, words, kind } = verdictOf(report);
  return reportPage({
    title: `${fleet.name}: ${words}`,
    heading: fleet.name,
    subtitle: `${report.file} · ${describeFleet(report)}`,
    verdict: { mark, words, kind },
    main: markup`${summaryCards(report)} ${drawingSection(report)} ${changeSection(report)} ${capabilitySection(report)}
            ${recoverySection(report)} ${capacitySection(report)}
            ${findingsSection("Findings", "findings", openFindings(report), report)}
            ${findingsSection("Accepted for now", "accepted", suppressedFindings(report), report)}
            ${figuresSection(report)}`,
    footer: markup`holdfast ${version}. All values on this page are predictions, calculated from the fleet file and the assumptions
            at the end. Nothing was measured.`,
  });
}

function describeFleet({ parsed: { fleet } }: CheckReport): string {
  const count = (number: number, one: string) => `${number} ${one}${number === 1 ? "" : "s"}`;
  return [
    count(fleet.sites.length, "site"),
    ...(fleet.witness === undefined ? [] : ["a witness"]),
    count(fleet.stores.length, "store"),
    ...(fleet.drivers.length === 0 ? [] : [`on premises for ${fleet.drivers.join(", ")}`]),
  ].join(" · ");
}

const legend: readonly (readonly [kind: Weakness, words: string])[] = [
  ["single", "single point of failure: if it fails, users can't read or can't write"],
  ["reserve", "if it fails, users aren't affected, but failover, deployment or restore is impossible"],
  ["distributed", "a single service, but its provider runs many instances"],
];

function drawingSection({ parsed: { fleet }, analysis }: CheckReport): Markup {
  const weak = weakPointsOf(analysis);
  const kinds = new Set(analysis.components.map(({ id }) => weak.of(id)));
  return markup`<section class="drawing" id="drawing">
    <h2>The fleet</h2>
    <div class="canvas">${fleetSvg(fleetPicture(fleet, analysis), `Drawing of the fleet ${fleet.name}`)}</div>
    <ul class="legend">
      <li class="users">users</li>
      <li class="link">link between sites</li>
      <li class="backup">backups</li>
      ${legend.map(([kind, words]) => (kinds.has(kind) ? markup`<li class="${kind}">${words}</li>` : undefined))}
    </ul>
  </section>`;
}
