import { parseFleetDocument } from "@holdfast/fleet";
import type { ParsedFleet } from "@holdfast/fleet";
import { unwrap } from "@holdfast/fleet/base";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { exampleText } from "@holdfast/fleet/testing/examples";
import { analyzeDesign } from "../analyze-design.ts";
import type { DesignRule } from "../rule.ts";

/** Returns a rule's findings for the ratings example, with a package that adds these objects to both sites. */
export function findingsInPackage(rule: DesignRule, objects: readonly Manifest[]): readonly string[] {
  const text = exampleText("ratings", [
    ["application:\n", "application:\n  packages: [{ name: search, kind: manifests, folder: search }]\n"],
  ]);
  const loaded = withObjects(unwrap(parseFleetDocument(text, "holdfast.yaml")), objects);
  return analyzeDesign(loaded, { today: "2027-01-01", rules: [rule] })
    .filter(({ path }) => path === "application.packages[0]")
    .map(({ severity, message }) => `${severity}: ${message}`);
}

/** Returns the fleet as if its packages had rendered these objects for each site. */
export function withObjects({ fleet, document }: ParsedFleet, objects: readonly Manifest[]): ParsedFleet {
  const packages = fleet.application.packages.map((source) => ({
    ...source,
    objects: Object.fromEntries(fleet.sites.map(({ name }) => [name, objects])),
  }));
  return { fleet: { ...fleet, application: { ...fleet.application, packages } }, document };
}

/** Returns a valid Deployment named `search`, with its Service and disruption budget. `pod` and `container` override fields. */
export function soundPackage({
  pod = {},
  container = {},
  replicas = 2,
}: {
  readonly pod?: object;
  readonly container?: object;
  readonly replicas?: number;
} = {}): readonly [deployment: Manifest, service: Manifest, budget: Manifest] {
  const labels = { app: "search" };
  const metadata = { name: "search" };
  return [
    {
      apiVersion: "apps/v1",
      kind: "Deployment",
      metadata,
      spec: {
        replicas,
        selector: { matchLabels: labels },
        template: {
          metadata: { labels },
          spec: {
            securityContext: { runAsNonRoot: true, seccompProfile: { type: "RuntimeDefault" } },
            containers: [
              {
                name: "search",
                image: "registry.example/search:1.0.0",
                readinessProbe: { httpGet: { path: "/", port: 80 } },
                securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ["ALL"] } },
                ...container,
              },
            ],
            ...pod,
          },
        },
      },
    },
    { apiVersion: "v1", kind: "Service", metadata, spec: { selector: labels, ports: [{ port: 80 }] } },
    {
      apiVersion: "policy/v1",
      kind: "PodDisruptionBudget",
      metadata,
      spec: { maxUnavailable: 1, selector: { matchLabels: labels } },
    },
  ];
}
