import { controllersView, indexFleet, renderedSites, renderGroups, siteContext } from "@holdfast/deploy/manifests";
import type { ManifestGroup } from "@holdfast/deploy/manifests";
import type { Fleet, SiteName } from "@holdfast/fleet";
import { stemOf } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import { describeSecrets } from "./secrets-page.ts";
import type { RenderFamily, RenderedFile, RenderedGroup } from "../rendered-file.ts";
import { toYaml } from "../syntax/index.ts";

const HEADER = "# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.\n";

export const kubernetesFamily: RenderFamily = {
  id: "kubernetes",
  what: "Manifests for each cluster, as deployed by `holdfast apply`, for review in Git.",
  render: renderKubernetes,
};

function* renderKubernetes(fleet: Fleet, sites: ReadonlySet<SiteName>): Generator<RenderedGroup> {
  const index = indexFleet(fleet);
  const view = controllersView(fleet);
  for (const site of renderedSites(fleet)) {
    if (!sites.has(site)) continue;
    const context = siteContext(index, site);
    const files = renderGroups(context, view).flatMap(filesOf);
    files.push({ path: "SECRETS.md", content: describeSecrets(context) });
    yield { site, files: files.map(({ path, content }) => ({ path: `${site}/${path}`, content })) };
  }
}

/**
 * One file per object, so that diffs in Git show which object has changed. `kubectl apply --recursive` reads a folder in the order of names, so
 * namespaces come first.
 */
function filesOf({ folder, manifests }: ManifestGroup): RenderedFile[] {
  if (folder === "") return [{ path: "00-namespaces.yaml", content: HEADER + manifests.map(toYaml).join("---\n") }];
  const owner = folder.slice(folder.lastIndexOf("/") + 1);
  return manifests.map((manifest) => ({
    path: `${folder}/${fileName(manifest, owner)}`,
    content: HEADER + toYaml(manifest),
  }));
}

/** Uses `deployment.yaml` for the object with the folder's name, and `service-ratings-db-rw.yaml` for others. */
function fileName({ kind, metadata }: Manifest, owner: string): string {
  const base = kind.replace(/(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase();
  // The name of a component's ConfigMap contains a digest, but its file name doesn't, so that Git shows a diff.
  const isOwners = metadata.name === owner || (kind === "ConfigMap" && stemOf(metadata.name) === owner);
  return `${base}${isOwners ? "" : `-${metadata.name}`}.yaml`;
}
