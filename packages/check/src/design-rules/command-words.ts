import type { Fleet } from "@holdfast/fleet";

export interface CommandWord {
  readonly text: string;
  readonly path: readonly (string | number)[];
  /** Name of the component that runs the command. */
  readonly component: string;
}

/** Returns all words of the commands in the application's containers: components, migrations and cron jobs. */
export function commandWords({ components }: Fleet["application"]): readonly CommandWord[] {
  return components.flatMap(({ name: component, args, migration, cronJobs }, index) => {
    const at = ["application", "components", index];
    const lists = [
      { words: args, path: [...at, "args"] },
      ...(["command", "args"] as const).flatMap((key) => [
        { words: migration?.[key] ?? [], path: [...at, "migration", key] },
        ...cronJobs.map((job, position) => ({ words: job[key], path: [...at, "cronJobs", position, key] })),
      ]),
    ];
    return lists.flatMap(({ words, path }) =>
      words.map((text, position) => ({ text, path: [...path, position], component })),
    );
  });
}
