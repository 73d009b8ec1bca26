import { suggest } from "@holdfast/fleet";
import { HoldfastError } from "@holdfast/fleet/base";
import type { Register } from "../command.ts";
import { formatOption } from "../../options/format-option.ts";
import { requirementTopic, topics } from "./topics.ts";
import { formatList, formatTopic } from "./format.ts";

export const register: Register = (command, terminal) => {
  command
    .argument("[rule]", "rule or error code, as printed in brackets by `holdfast check`, or a requirement such as R15")
    .addOption(formatOption())
    .addHelpText("after", "\nWithout an argument, lists all rules and error codes.")
    .action((name: string | undefined, options: { format: "text" | "json" }) => {
      const { outColors: colors, columns } = terminal;
      if (name === undefined) {
        const text = options.format === "json" ? json(topics) : formatList(topics, { colors, columns });
        terminal.out(text);
        return;
      }
      const topic = topics.find((one) => one.id === name) ?? requirementTopic(name);
      if (topic === undefined) throw unknown(name);
      terminal.out(options.format === "json" ? json(topic) : formatTopic(topic, { colors, columns }));
    });
};

function json(value: unknown): string {
  return `${JSON.stringify(value, null, 2)}\n`;
}

function unknown(name: string): HoldfastError {
  const shown = name.length > 60 ? `${name.slice(0, 57)}...` : name;
  const ids = topics.map((topic) => topic.id);
  return new HoldfastError([
    {
      code: "usage",
      message: `there is no rule, error code or requirement "${shown}"`,
      hint: suggest(name.slice(0, 100), ids, "Rules") ?? "Run `holdfast explain` to list all.",
    },
  ]);
}
