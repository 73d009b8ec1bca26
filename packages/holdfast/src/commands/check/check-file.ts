import type { CheckReport } from "@holdfast/check/check-report";
import { analyzeDesign, sortBySeverity } from "@holdfast/check/design-rules";
import { analyzeFaults } from "@holdfast/check/fault-analysis";
import { loadFleetWithPackages } from "../../fleet/fleet-file.ts";

/** Reads a fleet file and analyses the design. With `against`, also compares it with an older file. */
export async function checkFile(
  file: string,
  { order, against }: { readonly order: number; readonly against?: string },
): Promise<CheckReport> {
  const after = await checkOne(file, order);
  if (against === undefined) return after;
  const before = await checkOne(against, order);
  const { checkChange, compareDesigns } = await import("@holdfast/check/change-check");
  return {
    ...after,
    findings: sortBySeverity([...after.findings, ...checkChange(before.parsed, after.parsed)]),
    change: compareDesigns(before, after),
  };
}

/** The design rules always use this order: findings must not depend on how much detail the user asks for. */
const ORDER_OF_RULES = 2;

async function checkOne(file: string, cutSetOrder: number): Promise<CheckReport> {
  const parsed = await loadFleetWithPackages(file);
  const today = new Date().toISOString().slice(0, 10);
  const analysis = analyzeFaults(parsed.fleet, { cutSetOrder });
  const findings = analyzeDesign(parsed, { today, ...(cutSetOrder === ORDER_OF_RULES ? { faults: analysis } : {}) });
  return { file, parsed, findings, analysis };
}
