import { execFileSync } from "node:child_process";
import { expect, it } from "vitest";
import { shellScript } from "./shell-script.ts";

it("passes strings, lists and calls to the shell unchanged", () => {
  const value = "it's $(echo run) `echo run` $& *\nLIST=()\nsource part.sh\n";
  const text = `ONE=''\nLIST=()\ncalls() { :; }\nprintf '%s|' "$ONE" "\${LIST[@]}"\ncalls\n`;
  const script = shellScript(text, { ONE: value, LIST: ["", value], calls: [["printf", "%s", value]] });
  const output = execFileSync("bash", ["--norc", "-euc", script], { encoding: "utf8" });
  expect(output.split("|")).toEqual([value, "", value, value]);
});

it("includes parts without their directives for shellcheck", () => {
  const text = "own=()\n# shellcheck source=other.sh\nsource ../part.sh\nlast\n";
  expect(shellScript(text, {}, { part: "# shellcheck shell=bash\nfirst\n" })).toBe("own=()\nfirst\nlast\n");
});

it("fails unless placeholders and values match", () => {
  expect(() => shellScript("SITE=''\n")).toThrow("no value for SITE");
  expect(() => shellScript("SITE=''\n", { SITE: ["a"] })).toThrow("no value for SITE");
  expect(() => shellScript("source part.sh\n")).toThrow("no part for");
  expect(() => shellScript("", { SITE: "a" })).toThrow("no placeholder for SITE");
});
