import { Command, CommanderError } from "commander";
import { HoldfastError, version } from "@holdfast/fleet/base";
import type { Problem } from "@holdfast/fleet/base";
import { ClusterError } from "@holdfast/kubernetes";
import { clusterProblem } from "./errors/cluster-problem.ts";
import { commands } from "./commands/commands.ts";
import type { ExitCode, Terminal } from "./terminal/terminal.ts";

/** Runs a command line, given without the program's name. Never throws: prints errors and sets exit code 2. */
export async function run(argv: readonly string[], terminal: Terminal): Promise<ExitCode> {
  try {
    const program = await buildProgram(argv, terminal);
    await program.parseAsync(argv, { from: "user" });
    return terminal.exitCode;
  } catch (error) {
    if (error instanceof CommanderError && error.exitCode === 0) return 0;
    const { reportError } = await import("./errors/report-error.ts");
    reportError(toHoldfastError(error), { argv, terminal, unexpected: isUnexpected(error) ? error : undefined });
    return 2;
  }
}

/** Width of help text if the output isn't a terminal. */
const HELP_COLUMNS = 80;

async function buildProgram(argv: readonly string[], terminal: Terminal): Promise<Command> {
  const program = new Command("holdfast")
    .description(
      "Keeps an application and its database available across independent Kubernetes clusters, even if a whole site fails.",
    )
    .version(version, "-V, --version", "print the version")
    .helpOption("-h, --help", "print help")
    .showSuggestionAfterError(true)
    .exitOverride()
    // reportError prints all errors the same way, so commander's own text is suppressed.
    .configureOutput({
      writeOut: (text) => terminal.out(text),
      writeErr: () => undefined,
      outputError: () => undefined,
      getOutHelpWidth: () => (Number.isFinite(terminal.columns) ? terminal.columns : HELP_COLUMNS),
    })
    .addHelpText("after", "\nTo start: holdfast init, then holdfast check holdfast.yaml");

  const invoked = argv.find((word) => !word.startsWith("-") && word !== "help");
  for (const entry of commands) {
    const command = program.command(entry.name).description(entry.summary);
    if (entry.name === invoked) (await entry.load()).register(command, terminal);
  }
  if (argv.length === 0) {
    program.action(() => {
      terminal.out(program.helpInformation());
    });
  }
  return program;
}

function isUnexpected(error: unknown): boolean {
  return (
    ![HoldfastError, CommanderError, ClusterError].some((known) => error instanceof known) && !wasInterrupted(error)
  );
}

/** True if the error came from an aborted signal. */
function wasInterrupted(error: unknown): boolean {
  return error instanceof Error && error.name === "AbortError";
}

function toHoldfastError(error: unknown): HoldfastError {
  if (error instanceof HoldfastError) return error;
  if (error instanceof ClusterError) return new HoldfastError([clusterProblem(error)], { cause: error });
  if (error instanceof CommanderError) return new HoldfastError([usageProblem(error)], { cause: error });
  if (wasInterrupted(error))
    return new HoldfastError([{ code: "interrupted", message: "the command was interrupted before it finished" }]);
  const message = error instanceof Error ? error.message : String(error);
  return new HoldfastError([{ code: "unexpected", message: `internal error: ${message}` }], { cause: error });
}

/** Commander writes `error: unknown command 'chek'\n(Did you mean check?)`. */
function usageProblem(error: CommanderError): Problem {
  if (error.code === "commander.help")
    return { code: "usage", message: "no command given", hint: "Run: holdfast --help" };
  const [, message = error.message, suggestion] =
    /^(?:error: )?(.*?)\.?\s*(?:\(([^)]*\?)\))?$/s.exec(error.message) ?? [];
  return { code: "usage", message: message.trim(), hint: suggestion ?? "Run: holdfast --help" };
}
