import { run } from "./run.ts";
import { processTerminal } from "./terminal/terminal.ts";

// Report a failure if the process ends before `run` does.
process.exitCode = 2;
// No `await`, because the bundle of `check` is a script. `run` never throws.
void run(process.argv.slice(2), processTerminal()).then((exitCode) => {
  process.exitCode = exitCode;
});

// When nothing is left to do, Node.js closes its handles one by one, and version 20 sometimes spins there forever (seen with the lab's supervisor).
process.once("beforeExit", () => process.exit());
