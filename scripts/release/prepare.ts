/**
 * `npm run release -- 0.2.0`: sets the version, dates the changelog, commits and tags. Pushing the tag starts .github/workflows/release.yml, which
 * publishes. Nothing leaves this machine before that.
 */
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { version as old } from "@holdfast/fleet/base";
import { releaseChangelog } from "./changelog.ts";

const [version = ""] = process.argv.slice(2);
if (!/^\d+\.\d+\.\d+(-[0-9A-Za-z.-]+)?$/.test(version)) stop("name the new version: npm run release -- 0.2.0");
if (git("status", "--porcelain") !== "") stop("commit your changes first");

const changelog = readFileSync("CHANGELOG.md", "utf8");
writeFileSync("CHANGELOG.md", releaseChangelog(changelog, version, new Date().toISOString().slice(0, 10)));
if (version !== old) {
  run("npm", "version", version, "--workspace", "holdfast", "--workspace", "@holdfast/fleet", "--no-git-tag-version");
  // Snapshots contain the version in image tags.
  run("npx", "vitest", "run", "--project", "unit", "--update");
  refuseOtherChanges();
}
run("npm", "run", "check");
git("commit", "--all", "--message", `Release ${version}`);
git("tag", "--annotate", `v${version}`, "--message", `holdfast ${version}`);
process.stdout.write(
  `\nTo publish it: git push --follow-tags\nTo undo it: git tag -d v${version} && git reset --hard HEAD~1\n`,
);

/** `--update` accepts any output, so nothing but the version may differ. */
function refuseOtherChanges(): void {
  const outputs = git("diff", "--name-only")
    .split("\n")
    .filter((file) => file.includes("testdata/"));
  const plain = (text: string): string => text.replaceAll(version, "VERSION").replaceAll(old, "VERSION");
  const changed = outputs.filter(
    (file) => plain(readFileSync(file, "utf8")) !== plain(git("show", `HEAD:${file}`, "--")),
  );
  if (changed.length > 0) stop(`more than the version changed in: ${changed.join(", ")}`);
}

function git(...words: readonly string[]): string {
  return execFileSync("git", words, { encoding: "utf8", maxBuffer: 1e8 });
}

function run(program: string, ...words: readonly string[]): void {
  execFileSync(program, words, { stdio: "inherit" });
}

function stop(reason: string): never {
  process.stderr.write(`release: ${reason}\n`);
  process.exit(1);
}
