import type { Fleet } from "@holdfast/fleet";
import type { RenderFamily, RenderedGroup } from "../rendered-file.ts";
import type { Block } from "./blocks.ts";
import { text } from "./blocks.ts";
import { backups } from "./chapters/backups.ts";
import { back, lost, planned, redeploy, restore, witness } from "./chapters/disaster.ts";
import { rotate, scale, upgrade } from "./chapters/operate.ts";
import { decisions, overview } from "./chapters/overview.ts";
import { standUp } from "./chapters/stand-up.ts";
import { factsOf } from "./facts.ts";
import { toHtml } from "./to-html.ts";
import { toMarkdown } from "./to-markdown.ts";

export const runbookFamily: RenderFamily = {
  id: "runbook",
  what: "Instructions from the first deployment to the loss of a site, with the names, commands and durations of this fleet.",
  render: renderRunbook,
};

function* renderRunbook(fleet: Fleet): Generator<RenderedGroup> {
  const blocks = runbook(fleet);
  const title = `Runbook of ${fleet.name}`;
  yield {
    files: [
      { path: "RUNBOOK.md", content: toMarkdown(blocks) },
      { path: "RUNBOOK.html", content: toHtml(title, blocks) },
    ],
  };
}

function runbook(fleet: Fleet): readonly Block[] {
  const facts = factsOf(fleet);
  return [
    { kind: "heading", level: 1, text: `Runbook of ${fleet.name}` },
    text(
      "Rendered by holdfast from the fleet file. Don't edit this page: change the fleet file and render it again. Keep a printed copy, because the online version may be unavailable during an outage.",
    ),
    ...overview(facts),
    ...decisions(facts),
    ...standUp(facts),
    ...scale(facts),
    ...upgrade(facts),
    ...rotate(facts),
    ...planned(facts),
    ...lost(facts),
    ...back(facts),
    ...witness(facts),
    ...backups(facts),
    ...restore(facts),
    ...redeploy(facts),
  ];
}
