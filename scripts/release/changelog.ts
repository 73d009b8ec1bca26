const UNRELEASED = "## Unreleased\n";

/** Moves the "Unreleased" entries under a version and date. Throws if there are none. */
export function releaseChangelog(text: string, version: string, date: string): string {
  if (notesOf(text, "Unreleased") === "") throw new Error('CHANGELOG.md has nothing under "Unreleased"');
  return text.replace(UNRELEASED, () => `${UNRELEASED}\n## ${version} - ${date}\n`);
}

/** The text under a version's heading; empty if there is none. */
export function notesOf(text: string, version: string): string {
  const sections = text.split(/^## /m).slice(1);
  const section = sections.find((each) => /^\S+/.exec(each)?.[0] === version) ?? "";
  return section.slice(section.indexOf("\n") + 1).trim();
}
