import { stat, writeFile } from "node:fs/promises";
import { basename, join, resolve } from "node:path";
import { HoldfastError } from "@holdfast/fleet/base";
import { makeFolder } from "@holdfast/fleet/system";
import type { Register } from "../command.ts";
import { startingFile } from "./starting-file.ts";
import { DEFAULT_FILE } from "../../options/default-file.ts";

export const register: Register = (command, terminal) => {
  command
    .argument("[dir]", "folder for holdfast.yaml; created if it doesn't exist", ".")
    .action(async (dir: string) => {
      const file = join(dir, DEFAULT_FILE);
      await write(dir, file);
      const { outColors: colors } = terminal;
      terminal.out(`${colors.green("✓")} wrote ${colors.bold(file)}\n\nNext:\n`);
      terminal.out(`  holdfast check ${file}     check the design\n`);
      terminal.out(`  holdfast schema > ${join(dir, "fleet.schema.json")}     enable completion in your editor\n`);
    });
};

async function write(dir: string, file: string): Promise<void> {
  try {
    makeFolder(dir);
    // `wx` never overwrites an existing file.
    await writeFile(file, startingFile(fleetName(dir)), { flag: "wx" });
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code;
    if (code === "EEXIST" && (await exists(file))) {
      throw new HoldfastError([
        {
          code: "file-exists",
          message: `${file} already exists`,
          hint: `Remove it, or choose another folder: holdfast init ${join(dir, "fleet")}`,
        },
      ]);
    }
    throw new HoldfastError(
      [
        {
          code: "file-unwritable",
          message: `cannot write ${file}: ${code ?? "unknown reason"}`,
          hint: "Check the path and the permissions.",
        },
      ],
      { cause: error },
    );
  }
}

function exists(file: string): Promise<boolean> {
  return stat(file).then(
    () => true,
    () => false,
  );
}

/** Uses the folder's name if it is valid as a fleet name. */
function fleetName(dir: string): string {
  const name = basename(resolve(dir))
    .toLowerCase()
    .replace(/[^a-z0-9]+/g, "-")
    .replace(/^-+|-+$/g, "")
    .slice(0, 40)
    .replace(/-+$/, "");
  return name === "" ? "fleet" : name;
}
