import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { Ajv2020 } from "ajv/dist/2020.js";
import { Command, CommanderError } from "commander";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { fleetJsonSchema } from "@holdfast/fleet";
import { commands } from "./commands/commands.ts";
import { capture } from "./testing/run-captured.ts";
import { commandLines, outputPhrases, yamlBlocks } from "./testing/documented-examples.ts";

const root = join(import.meta.dirname, "../../..");
/** The examples of rules are tested beside them: half of each is wrong on purpose. */
const pages = ["README.md", "images/README.md", ...filesBelow("docs", ".md")].filter(
  (page) => page !== "docs/reference/rules.md",
);

describe("the examples in the documentation", () => {
  it("are command lines that holdfast accepts", async () => {
    const refused: string[] = [];
    for (const page of pages) {
      for (const { words, isMention } of commandLines(read(page))) {
        const reason = await refusal(words, isMention);
        if (reason !== undefined) refused.push(`${page}: holdfast ${words.join(" ")}: ${reason}`);
      }
    }
    expect(refused).toEqual([]);
  });

  it("are fragments of fleet files that the schema accepts", () => {
    const texts = pages.flatMap((page) => yamlBlocks(read(page)).map((text) => `# ${page}\n${text}`));
    expect(texts.filter((text) => !isKubernetesObject(parse(text)) && !isFragment(parse(text)))).toEqual([]);
  });

  it("show only phrases that the programs still contain", () => {
    const programs = ["check", "controller", "deploy", "failover", "fleet", "holdfast", "kubernetes", "postgres-agent"];
    const code = [...programs.map((name) => `packages/${name}/src`), "rehearsal/lab/src", "rehearsal/simulator/src"]
      .flatMap((folder) => filesBelow(folder, ".ts"))
      .filter((file) => !/\.test\.ts$|\/deploy\/src\/(manifests|add-ons)\//.test(file))
      .map((file) => read(file).replace(/^ *(?:\/?\*|\/\/).*/gm, ""))
      .join("\n");
    const stale = (text: string) => outputPhrases(text).filter((phrase) => !code.includes(phrase));
    expect(pages.flatMap((page) => stale(read(page)).map((phrase) => `${page}: ${phrase}`))).toEqual([]);
    expect(stale("```console\ndata: can be written to, without a copy\n```")).not.toEqual([]);
  });

  it("would not pass with a wrong option, a missing argument or an unknown key", async () => {
    expect(await refusal(["plan", "--detail"], false)).toContain("--detail");
    expect(await refusal(["switchover", "data"], false)).toContain("--to");
    expect(await refusal(["switchover"], true)).toBeUndefined();
    expect(isFragment({ traffic: { tll: "1s" } })).toBe(false);
  });
});

function read(page: string): string {
  return readFileSync(join(root, page), "utf8");
}

function isKubernetesObject(data: { readonly kind?: string }): boolean {
  return data.kind !== undefined && data.kind !== "Fleet";
}

function filesBelow(folder: string, ending: string): readonly string[] {
  return readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
    .filter((name) => name.endsWith(ending))
    .map((name) => `${folder}/${name}`)
    .toSorted();
}

/** Why the command line is refused. A mention in a sentence, such as `holdfast failover`, may lack arguments. */
async function refusal(words: readonly string[], isMention: boolean): Promise<string | undefined> {
  const program = new Command("holdfast")
    .version("0")
    .exitOverride()
    .configureOutput({ writeOut: () => undefined, writeErr: () => undefined });
  for (const { name, load } of commands) {
    const command = program.command(name);
    if (!words.includes(name)) continue;
    const { register } = await load();
    await capture((terminal) => {
      register(command, terminal);
      return Promise.resolve();
    });
    // Parses, and does nothing.
    for (const each of command.commands.length > 0 ? command.commands : [command]) each.action(() => undefined);
  }
  try {
    await program.parseAsync(words, { from: "user" });
  } catch (error) {
    if (!(error instanceof CommanderError)) return String(error);
    const isIncomplete = [
      "commander.missingArgument",
      "commander.missingMandatoryOptionValue",
      "commander.optionMissingArgument",
      "commander.help",
      // `--to-time TIME`
      "commander.invalidArgument",
    ];
    if (error.exitCode !== 0 && !(isMention && isIncomplete.includes(error.code))) return error.message;
  }
  return undefined;
}

const fragments = fragmentSchemas();

function isFragment(fragment: unknown): boolean {
  return fragments.some((validate) => validate(fragment));
}

/** A validator for the whole file and for each of its parts. Nothing is required: a fragment leaves out what doesn't matter there. */
function fragmentSchemas(): readonly ((data: unknown) => boolean)[] {
  const schema = JSON.parse(
    JSON.stringify(fleetJsonSchema(), (key, value: unknown) =>
      key === "required" && Array.isArray(value) ? undefined : value,
    ).replaceAll('"oneOf"', '"anyOf"'),
  );
  const ajv = new Ajv2020({ strict: false, validateFormats: false }).addSchema(schema, "fleet");
  return ["fleet", ...Object.keys(schema.$defs).map((name) => `fleet#/$defs/${name}`)].map((reference) => {
    const validate = ajv.compile({ $ref: reference });
    return (data) => validate(data);
  });
}
