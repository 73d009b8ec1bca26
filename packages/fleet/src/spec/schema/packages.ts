import * as z from "zod";
import * as s from "./scalars.ts";

/** Programs would read a path that starts with a hyphen as an option. */
export const path = (expected: string) =>
  s.line(expected).regex(/^[^-\s]/, { error: `expected ${expected}, not starting with a hyphen` });

const shared = {
  name: s.label().meta({ description: "Name of the package. For a chart, this is also the Helm release name." }),
  connectsTo: z.array(z.string()).prefault([]).meta({
    description: "Components, packages and stores that its pods connect to. The network policy allows no others.",
  }),
  sites: z
    .array(s.siteName())
    .min(1, { error: "expected at least one site" })
    .exactOptional()
    .meta({ description: "Sites where it is deployed. Default: every site." }),
};

const helm = z
  .strictObject({
    kind: z.literal("helm"),
    ...shared,
    chart: path("a chart: a folder, a .tgz file, oci://... or a name in `repository`").meta({
      description: "The chart: a folder or archive relative to the fleet file, `oci://...`, or a name in `repository`.",
    }),
    repository: s.url("https").exactOptional().meta({ description: "Repository of the chart." }),
    version: s
      .line()
      .regex(/^[0-9A-Za-z][0-9A-Za-z.+-]*$/, { error: "expected the version of a chart, such as 1.4.0" })
      .exactOptional()
      .meta({ description: "Version of the chart; required unless it is in a folder." }),
    values: z.array(path("a values file")).prefault([]).meta({
      description:
        "Values files relative to the fleet file; later ones take precedence. `${site}` is replaced by the site's name.",
    }),
  })
  .meta({ id: "HelmPackage", description: "A Helm chart, rendered with `helm template`." });

const folder = (what: string) =>
  path("a folder").meta({
    description: `${what}, relative to the fleet file. \`\${site}\` is replaced by the site's name.`,
  });

const kustomize = z
  .strictObject({
    kind: z.literal("kustomize"),
    ...shared,
    folder: folder("Folder with a kustomization.yaml"),
  })
  .meta({ id: "KustomizePackage", description: "A Kustomize folder, built with `kustomize` or `kubectl kustomize`." });

const manifests = z
  .strictObject({
    kind: z.literal("manifests"),
    ...shared,
    folder: folder("Folder of manifests (YAML or JSON, including subfolders) or a single file"),
  })
  .meta({ id: "ManifestsPackage", description: "Plain Kubernetes manifests." });

export const applicationPackage = z
  .discriminatedUnion("kind", [helm, kustomize, manifests])
  .meta({ description: "A part of the application that already has a Helm chart, a Kustomize folder or manifests." });
