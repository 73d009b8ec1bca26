import { readFileSync } from "node:fs";
import { join, posix } from "node:path";
import { designRules } from "@holdfast/check/design-rules";
import { requirements } from "../pattern-requirements.ts";
import { chapters, evidence, sources } from "./pattern-evidence.ts";
import type { Way } from "./pattern-evidence.ts";

const MAX_LINKS = 3;
const ways: Readonly<Record<Way, string>> = {
  checked: "`holdfast check` finds a fleet file that breaks it",
  rendered: "a test examines the files that `holdfast render` writes",
  lab: "a test runs it with real processes and databases",
  "real clusters": "it was run manually on Kubernetes clusters, all on one machine",
  documented: "a page explains it, because no program can do it",
};

interface Proof {
  readonly way: Way;
  readonly link: string;
}

/** Renders the evidence for each requirement of the pattern. Throws if a rule, test or page no longer exists. */
export function patternPage(root: string): string {
  const proofs = new Map(requirements.map(({ id }) => [id, proofsOf(id, root)]));
  const open = requirements.flatMap(({ id }) => {
    const reason = evidence[id]?.open;
    return reason === undefined ? [] : [`- [${id}](#${id.toLowerCase()}): ${reason}.`];
  });
  const counts = Object.entries(ways).map(([way, meaning]) => {
    const shown = [...proofs.values()].filter((each) => each.some((proof) => proof.way === way)).length;
    return `| **${way}** | ${meaning} | ${shown} |`;
  });
  const rows = requirements.map(({ id, text }) => {
    const chapter = chapters[id];
    const shown = proofs.get(id) ?? [];
    const how = [...new Set(shown.map(({ way }) => way)), ...(evidence[id]?.open === undefined ? [] : ["**open**"])];
    const row = `| <a id="${id.toLowerCase()}"></a>${id} | ${escape(text)} | ${how.join(", ")} | ${shown.map(({ link }) => link).join(", ")} |`;
    return chapter === undefined
      ? row
      : `\n## ${chapter}\n\n| id | requirement | how it is shown | by |\n| --- | --- | --- | --- |\n${row}`;
  });
  return `# The pattern

holdfast implements "High availability Kubernetes cluster pattern using Azure and Azure Stack Hub". This page lists its ${requirements.length} requirements, and how each is
shown. "Hub" is one Azure Stack Hub.

| how | meaning | requirements |
| --- | --- | --- |
${counts.join("\n")}

**Nothing has run on a real Azure Stack Hub.** The tests with the real AKS Engine run only where \`AKS_ENGINE\` names its program. ${open.length} requirements need a running system and are still open:

${open.join("\n")}

This page is generated from \`scripts/docs/pattern-evidence.ts\`: \`npm run docs\`.
${rows.join("\n")}
`;
}

function proofsOf(id: string, root: string): readonly Proof[] {
  const names = evidence[id]?.by.split(" ") ?? [];
  if (names.length === 0 || names.length > MAX_LINKS)
    throw new Error(`${id} needs one to ${MAX_LINKS} proofs in pattern-evidence.ts`);
  return names.map((name) => proof(id, name, root));
}

function proof(id: string, name: string, root: string): Proof {
  const source = Object.entries(sources).find(([key]) => key === name)?.[1];
  if (source !== undefined) {
    if (!readFileSync(join(root, source.file), "utf8").includes(source.title))
      throw new Error(`${source.file} no longer contains "${source.title}"; update pattern-evidence.ts`);
    return { way: source.way, link: `[${source.label}](${posix.relative("docs", source.file)})` };
  }
  const rule = designRules.find((each) => each.id === name);
  if (!rule?.requirements.includes(id)) throw new Error(`no rule ${name} covers ${id}; update pattern-evidence.ts`);
  return { way: "checked", link: `[\`${name}\`](reference/rules.md#${name})` };
}

function escape(text: string): string {
  return text.replaceAll("|", "\\|").replaceAll("[", "\\[").replaceAll("]", "\\]").replaceAll("<", "&lt;");
}
