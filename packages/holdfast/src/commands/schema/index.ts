import { fleetJsonSchema } from "@holdfast/fleet";
import type { Register } from "../command.ts";

export const register: Register = (command, terminal) => {
  command
    .addHelpText(
      "after",
      "\nTo use it in an editor, begin the fleet file with: # yaml-language-server: $schema=fleet.schema.json",
    )
    .action(() => {
      terminal.out(`${JSON.stringify(fleetJsonSchema(), null, 2)}\n`);
    });
};
