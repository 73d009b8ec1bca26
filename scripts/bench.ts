// npm run bench [-- NAME [ARGUMENTS]]: each benchmark prints its own figures; without a name, all of them run.

export {};
const benchmarks: Readonly<Record<string, () => Promise<{ run(arguments_: readonly string[]): Promise<void> }>>> = {
  backup: () => import("../tests/benches/backup.ts"),
  dns: () => import("../tests/benches/dns.ts"),
  "fault-analysis": () => import("../tests/benches/fault-analysis.ts"),
  failover: () => import("../tests/benches/failover.ts"),
  lab: () => import("../tests/benches/lab.ts"),
  scale: () => import("../tests/benches/scale.ts"),
  torture: () => import("../tests/benches/torture.ts"),
};

const [name, ...rest] = process.argv.slice(2);
const chosen = name === undefined ? Object.keys(benchmarks) : [name];
for (const each of chosen) {
  const load = benchmarks[each];
  if (load === undefined) {
    console.error(`no benchmark "${each}"; there are ${Object.keys(benchmarks).join(", ")}`);
    process.exit(2);
  }
  console.log(`\n# ${each}`);
  await (await load()).run(rest);
}
