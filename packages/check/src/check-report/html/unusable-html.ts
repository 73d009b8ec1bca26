import { version } from "@holdfast/fleet/base";
import type { Problem } from "@holdfast/fleet/base";
import { placeOf } from "../unusable.ts";
import type { UnusableFile } from "../unusable.ts";
import { markup } from "./markup.ts";
import type { Markup } from "./markup.ts";
import { reportPage } from "./report-page.ts";

/** Shows no lines of the file, because it may have been rejected for containing a secret. */
export function unusableHtml({ file, problems }: UnusableFile): string {
  return reportPage({
    title: `${file}: can't be used`,
    heading: file,
    subtitle: "Fix these problems so that the design can be checked.",
    verdict: { mark: "✗", words: "can't be used", kind: "bad" },
    main: markup`<section id="problems">
              <h2>Problems <span class="count">${problems.length}</span></h2>
              ${problems.map(card)}
            </section>`,
    footer: markup`holdfast ${version}`,
  });
}

function card(problem: Problem): Markup {
  const { code, message, hint } = problem;
  return markup`<article class="finding error">
    <h4>${message}</h4>
    <p class="where"><code>${code}</code> ${placeOf(problem)}</p>
    ${hint === undefined ? undefined : markup`<p class="hint">${hint}</p>`}
  </article>`;
}
