import { Command } from "commander";
import { commands } from "../commands/commands.ts";
import { capture } from "./run-captured.ts";

/** Lists all runnable commands and subcommands, such as `lab up`, with their output formats. */
export async function listCommands(): Promise<readonly [name: string, formats: readonly string[]][]> {
  const found = await Promise.all(
    commands.map(async ({ name, load }) => {
      const command = new Command(name);
      const { register } = await load();
      await capture((terminal) => {
        register(command, terminal);
        return Promise.resolve();
      });
      return command.commands.length === 0
        ? [[name, formatsOf(command)] as [string, readonly string[]]]
        : command.commands.map((each): [string, readonly string[]] => [`${name} ${each.name()}`, formatsOf(each)]);
    }),
  );
  return found.flat();
}

function formatsOf(command: Command): readonly string[] {
  return command.options.find(({ long }) => long === "--format")?.argChoices ?? [];
}
