import { indexFleet, siteContext } from "@holdfast/deploy/manifests";
import type { Fleet } from "@holdfast/fleet";
import { prettyJson } from "@holdfast/fleet/base";
import { toYaml } from "../../syntax/index.ts";
import type { RenderedFile } from "../../rendered-file.ts";
import { valuesSchema } from "./schema.ts";
import { applicationTemplates } from "./templates.ts";
import { fleetValues } from "./values.ts";

/** `preStop.sleep`, which lets a pod finish its last requests, needs 1.30. */
const KUBERNETES_RANGE = ">=1.30.0-0";

/** The application as a single chart with a version (R35); https://helm.sh/docs/topics/charts/ */
export function applicationChart(fleet: Fleet): readonly RenderedFile[] {
  const { application } = fleet;
  const [first] = fleet.sites;
  if (first === undefined) return [];
  const context = siteContext(indexFleet(fleet), first.name);
  const files: readonly RenderedFile[] = [
    { path: ".helmignore", content: ".git\n*.orig\n*.swp\n*.tgz\n" },
    {
      path: "Chart.yaml",
      content: toYaml({
        apiVersion: "v2",
        name: application.name,
        description: `The application ${application.name} of the fleet ${fleet.name}. Rendered by holdfast: change the fleet file instead of this chart.`,
        type: "application",
        version: application.version,
        kubeVersion: KUBERNETES_RANGE,
      }),
    },
    {
      path: "values.yaml",
      content: `# These values apply at every site. Per-site overrides are in <site>/values.yaml: helm upgrade --values <site>/values.yaml\n${toYaml(fleetValues(context))}`,
    },
    { path: "values.schema.json", content: prettyJson(valuesSchema(fleet)) },
    ...applicationTemplates(context),
    { path: "templates/NOTES.txt", content: notes(fleet) },
  ];
  return files.map((file) => ({ ...file, path: `_charts/${application.name}/${file.path}` }));
}

function notes({ application, traffic }: Fleet): string {
  const scheme = traffic.tls.kind === "none" ? "http" : "https";
  return [
    "{{ .Chart.Name }} {{ .Chart.Version }} runs at site {{ .Values.site }} in namespace {{ .Release.Namespace }}.",
    "",
    "To wait until all deployments are ready:",
    ...application.components.map(
      ({ name }) => `  kubectl --namespace {{ .Release.Namespace }} rollout status deployment/${name}`,
    ),
    "",
    `Users open ${scheme}://{{ .Values.host }}/, which always resolves to a healthy site.`,
    "",
  ].join("\n");
}
