import { readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, it } from "vitest";
import { analyzeDesign } from "@holdfast/check/design-rules";
import { buildApiModel, checkApiModel } from "@holdfast/export/azure-stack-hub/aks-engine";
import { engineCases } from "@holdfast/export/testing/engine-cases";
import { parseFleetDocument } from "@holdfast/fleet";
import { engineReleaseOf, isHubSite } from "@holdfast/fleet/azure-stack-hub";
import { unwrap } from "@holdfast/fleet/base";
import { exampleText } from "@holdfast/fleet/testing/examples";

interface Answer {
  readonly accepted: boolean;
  readonly says?: string;
}

const { answers } = JSON.parse(
  readFileSync(
    join(import.meta.dirname, "../../../../export/src/azure-stack-hub/aks-engine/testdata/engine-answers.json"),
    "utf8",
  ),
) as {
  readonly answers: Readonly<Record<string, Answer>>;
};

/** What the program accepts and then can't do: `holdfast check` has an error nevertheless. */
const STRICTER: Readonly<Record<string, string>> = {
  "control plane of an unknown size": "vm-sizes",
  "workers of an unknown size": "vm-sizes",
  // It says "[1, 1023]" of 3000 GB only; the Hub has no larger disk.
  "control plane with a system disk of 1024 GiB": "hub-disks",
  "workers with a system disk of 1024 GiB": "hub-disks",
  "50 workers": "node-limit",
  "1000 workers": "node-limit",
  "two pools": "cluster-size",
  "kubenet with calico": "network-policy-engine",
  "the Azure plugin with calico": "network-policy-engine",
  "the Azure plugin with antrea": "network-policy-engine",
  "kubenet with pods in a /24": "cluster-ranges",
  "DNS at the services' own address": "cluster-ranges",
};

describe("what the real AKS Engine said to variations of a fleet file (R19, R20)", () => {
  it("is recorded for every case, at least 60", () => {
    expect(Object.keys(answers)).toEqual(Object.keys(engineCases));
    expect(Object.keys(answers).length).toBeGreaterThanOrEqual(60);
  });

  it.each(Object.entries(answers))("%s", (name, { accepted, says = "" }) => {
    const parsed = unwrap(
      parseFleetDocument(exampleText("ratings-azure-stack-hub", engineCases[name]), "holdfast.yaml"),
    );
    const [site] = parsed.fleet.sites.filter(isHubSite);
    const model = buildApiModel(parsed.fleet, site!);
    const reasons = checkApiModel(model, engineReleaseOf(site!.platform.engine.version)!);
    expect(reasons.length === 0, `${reasons.join("; ")} / ${says}`).toBe(accepted && STRICTER[name] !== "hub-disks");

    const errors = analyzeDesign(parsed, { today: "2027-01-01" }).filter(({ severity }) => severity === "error");
    if (!accepted) expect(errors, `check has no error, and AKS Engine says: ${says}`).not.toEqual([]);
    if (STRICTER[name] !== undefined) expect(errors.map(({ rule }) => rule)).toContain(STRICTER[name]);
  });
});
