import type { Register } from "../command.ts";
import { namedFile } from "../../options/file-argument.ts";
import { formatPlan, planReport } from "../../deployment/plan-report.ts";
import { findDeploymentTargets } from "../../fleet/site-clusters.ts";
import { addFleetFileOptions, addTargetOptions, planFleet } from "../../deployment/target-sites.ts";
import type { FleetFileOptions, TargetOptions } from "../../deployment/target-sites.ts";

interface Options extends TargetOptions, FleetFileOptions {
  readonly details?: boolean;
}

export const register: Register = (command, terminal) => {
  addFleetFileOptions(addTargetOptions(command))
    .option("--details", "show each changed field with its old and new value")
    .addHelpText("after", "\nExit code: 0 no differences, 1 differences, or a site that can't be compared, 2 error.")
    .action(async (argument: string | undefined, options: Options) => {
      const found = await findDeploymentTargets(namedFile(argument, options), options.context);
      const observed = await planFleet(found, options, terminal);
      const report = planReport(found.fleet.name, observed);
      if (options.format === "json") terminal.out(`${JSON.stringify(report, undefined, 2)}\n`);
      else terminal.out(formatPlan(report, { details: options.details ?? false, outColors: terminal.outColors }));
      terminal.exitWith(report.sites.every(({ state }) => state === "up-to-date") ? 0 : 1);
    });
};
