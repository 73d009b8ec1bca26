import type { CapacityAnalysis } from "../../fault-analysis/index.ts";
import type { CheckReport } from "../check-report.ts";
import { describeLost, describeShortage } from "../words.ts";
import { markup } from "./markup.ts";
import type { Content, Markup } from "./markup.ts";

export function capacitySection({ analysis: { capacity } }: CheckReport): Markup | undefined {
  if (capacity.length === 0) return undefined;
  return markup`<section id="capacity">
    <h2>Capacity after a failure</h2>
    <p class="lead">
      If a site fails, the others take its traffic. Components scale up to their maximum, if quotas, nodes and addresses allow.
    </p>
    <div class="table">
      <table>
        <thead>
          <tr>
            <th>failure</th>
            <th>enough capacity</th>
            <th>missing</th>
          </tr>
        </thead>
        <tbody>
          ${capacity.map(
            (one) =>
              markup`<tr>
                <th scope="row">${describeLost(one.lost)}</th>
                <td>${fits(one)}</td>
                <td>${missing(one)}</td>
              </tr>`,
          )}
        </tbody>
      </table>
    </div>
  </section>`;
}

function fits({ fits: answer }: CapacityAnalysis): Content {
  if (answer === "yes") return markup`<span class="good">✓ yes</span>`;
  return answer === "no" ? markup`<span class="bad">✗ no</span>` : markup`<span class="none">unknown</span>`;
}

function missing({ shortages, unknownSites }: CapacityAnalysis): Content {
  const unknown = unknownSites.length === 0 ? [] : [`the file doesn't give the size of ${unknownSites.join(", ")}`];
  const lines = [...shortages.map(describeShortage), ...unknown];
  return lines.length === 0
    ? markup`<span class="none">nothing</span>`
    : markup`<ul>
        ${lines.map((line) => markup`<li>${line}</li>`)}
      </ul>`;
}
