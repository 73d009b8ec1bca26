import { Option } from "commander";

/** The `--format` option of commands with machine-readable output. */
export function formatOption(): Option {
  return new Option("--format <format>", "output format").choices(["text", "json"]).default("text");
}
