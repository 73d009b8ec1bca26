import { readFileSync } from "node:fs";
import { expect } from "vitest";

/** One line of a transcript, such as `probe fail times=2`. */
export interface TranscriptCommand {
  readonly verb: string;
  readonly words: readonly string[];
  readonly options: Readonly<Record<string, string>>;
}

/**
 * Runs a transcript and compares the output with the file. Each block of the file has comments, commands, a line `----` and the expected output.
 * An empty line ends the block. `vitest --update` rewrites the output.
 */
export async function expectTranscript(
  file: string,
  run: (command: TranscriptCommand) => readonly string[],
): Promise<void> {
  const blocks = readFileSync(file, "utf8")
    .trim()
    .split(/\n\n+/)
    .map((block) => {
      const input = block.replace(/\n----.*/s, "").split("\n");
      const output = input.filter((line) => !line.startsWith("#")).flatMap((line) => run(parseCommand(line)));
      return [...input, "----", ...output, ""].join("\n");
    });
  await expect(blocks.join("\n")).toMatchFileSnapshot(file);
}

function parseCommand(line: string): TranscriptCommand {
  const [verb = "", ...rest] = line.split(" ");
  const options = Object.fromEntries(rest.filter((word) => word.includes("=")).map((word) => word.split("=")));
  return { verb, words: rest.filter((word) => !word.includes("=")), options };
}
