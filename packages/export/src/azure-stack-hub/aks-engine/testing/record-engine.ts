import { writeFileSync } from "node:fs";
import { isHubSite } from "@holdfast/fleet/azure-stack-hub";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { buildApiModel } from "../api-model/build-api-model.ts";
import { engineCases } from "./engine-cases.ts";
import { fleetOf } from "./fleets.ts";
import { generate } from "./real-engine.ts";

// AKS_ENGINE=path npx tsx --import ./scripts/text-imports.mjs .../record-engine.ts: runs AKS Engine on each case, and writes testdata/engine-answers.json.

const answers = Object.entries(engineCases).map(([name, edits]) => {
  const fleet = fleetOf(exampleText("ratings-azure-stack-hub", edits));
  const [site] = fleet.sites.filter(isHubSite);
  if (site === undefined) throw new Error(`${name} has no Hub`);
  const { refusal } = generate(site, buildApiModel(fleet, site));
  process.stdout.write(`${name}: ${refusal ?? "accepted"}\n`);
  return [name, refusal === undefined ? { accepted: true } : { accepted: false, says: refusal }] as const;
});
const about =
  "aks-engine-azurestack generate, release 0.85.0 (commit ff9dfe9), on the model of each case of testing/engine-cases.ts.";
writeFileSync(
  new URL("../testdata/engine-answers.json", import.meta.url),
  `${JSON.stringify({ about, answers: Object.fromEntries(answers) }, null, 2)}\n`,
);
