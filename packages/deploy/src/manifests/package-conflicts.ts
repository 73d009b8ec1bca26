import type { Fleet, SiteName } from "@holdfast/fleet";
import {
  REGISTER_NAMESPACE,
  SYSTEM_NAMESPACE,
  describeReference,
  primaryEndpoints,
  referenceTo,
} from "@holdfast/fleet/cluster-objects";
import type { ObjectReference } from "@holdfast/fleet/cluster-objects";
import { indexFleet, siteContext } from "./context.ts";
import { renderPackage } from "./package-objects.ts";
import { requiredSecrets } from "./secrets.ts";
import { renderSite } from "./site.ts";

export interface PackageConflict {
  /** Index of the package in the fleet file. */
  readonly index: number;
  /** For example `search contains the Service ratings/web, which also belongs to holdfast`. */
  readonly message: string;
}

/** Returns objects of packages that also exist elsewhere in the fleet: each apply would overwrite one with the other. Packages must be loaded. */
export function packageConflicts(fleet: Fleet): readonly PackageConflict[] {
  const { packages } = fleet.application;
  const index = indexFleet(fleet);
  const own = { ...fleet, application: { ...fleet.application, packages: [] } };
  const conflicts = fleet.sites.flatMap(({ name: site }) => {
    const context = siteContext(index, site);
    const owners = new Map(ownObjects(own, site).map((reference) => [keyOf(reference), "holdfast"]));
    return packages.flatMap((source, position) =>
      renderPackage(context, source).flatMap((manifest): readonly PackageConflict[] => {
        const reference = referenceTo(manifest);
        const owner = isReserved(reference) ? "holdfast" : owners.get(keyOf(reference));
        // Packages may share their own namespace.
        if (manifest.kind !== "Namespace") owners.set(keyOf(reference), `the package ${source.name}`);
        const what = describeReference(reference);
        return owner === undefined
          ? []
          : [{ index: position, message: `${source.name} contains the ${what}, which also belongs to ${owner}` }];
      }),
    );
  });
  return [...new Map(conflicts.map((conflict) => [conflict.message, conflict])).values()];
}

/** Objects that holdfast renders without packages, and those that it creates later. */
function ownObjects(fleet: Fleet, site: SiteName): readonly ObjectReference[] {
  const { namespace } = fleet.application;
  return [
    ...renderSite(fleet, site).map(referenceTo),
    ...requiredSecrets(fleet, site).map((secret) => ({ apiVersion: "v1", kind: "Secret", ...secret })),
    ...fleet.stores.map(({ name }) => ({
      apiVersion: "discovery.k8s.io/v1",
      kind: "EndpointSlice",
      namespace,
      name: primaryEndpoints(name),
    })),
  ];
}

function isReserved({ kind, namespace, name }: ObjectReference): boolean {
  return [SYSTEM_NAMESPACE, REGISTER_NAMESPACE].includes(kind === "Namespace" ? name : (namespace ?? ""));
}

function keyOf({ apiVersion, kind, namespace = "", name }: ObjectReference): string {
  const group = apiVersion.includes("/") ? apiVersion.split("/", 1)[0] : "";
  return `${group}/${kind}/${namespace}/${name}`;
}
