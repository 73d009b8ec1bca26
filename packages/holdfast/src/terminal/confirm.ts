import { createInterface } from "node:readline/promises";
import { HoldfastError } from "@holdfast/fleet/base";
import type { Terminal } from "./terminal.ts";

/** Asks the user to type `expected`. Throws if there is no terminal. */
export async function confirm(
  question: string,
  expected: string,
  terminal: Terminal,
  hint = "Review the changes with `holdfast plan`, then run the command again with --yes.",
): Promise<boolean> {
  if (!terminal.interactive || !process.stdin.isTTY) {
    const message = "this command changes clusters and needs a confirmation, but there is no terminal";
    throw new HoldfastError([{ code: "confirmation-needed", message, hint }]);
  }
  const reader = createInterface({ input: process.stdin, output: process.stderr });
  try {
    return (await reader.question(question)).trim() === expected;
  } finally {
    reader.close();
  }
}
