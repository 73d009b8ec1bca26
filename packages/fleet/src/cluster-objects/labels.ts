/** holdfast updates and prunes objects that have this label and the fleet's label. */
export const MANAGED_BY = "holdfast";
export const MANAGED_BY_LABEL = "app.kubernetes.io/managed-by";
export const FLEET_LABEL = "holdfast.dev/fleet";
export const SITE_LABEL = "holdfast.dev/site";
/** Labels a package's pods, so that network policies can select them. */
export const PACKAGE_LABEL = "holdfast.dev/package";

/** Labels an add-on's objects with its Helm release. Applying the application doesn't change them. */
export const ADDON_LABEL = "holdfast.dev/addon";
/** Labels the pods of a component's jobs, so that network policies can select them. */
export const JOBS_LABEL = "holdfast.dev/jobs-of";
/** Labels the Job that `holdfast apply` runs once before the component's release. */
export const MIGRATION_LABEL = "holdfast.dev/migration-of";
/** Names a migration's store. The migration runs at the site of that store's primary. */
export const STORE_ANNOTATION = "holdfast.dev/store";
/** Labels cron job runs that may start only at the site of this store's primary. They are created suspended. */
export const FOLLOWS_PRIMARY_LABEL = "holdfast.dev/follows-primary-of";

type Labels = Readonly<Record<string, string>>;

/** Identifies a workload at a site. */
export interface Identity {
  readonly fleet: string;
  readonly site: string;
  readonly name: string;
  /** Value of app.kubernetes.io/component. */
  readonly component: "application" | "database" | "controller";
  /** The application it belongs to. */
  readonly partOf: string;
  readonly version?: string;
}

/** Matches valid label values. An image tag may exceed their limit of 63 characters. */
const LABEL_VALUE = /^[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$/;

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/common-labels/ */
export function labelsOf(identity: Identity): Labels {
  return {
    "app.kubernetes.io/component": identity.component,
    ...selectorOf(identity),
    "app.kubernetes.io/part-of": identity.partOf,
    ...ownedLabels(identity),
  };
}

/** Adds the version label. Only workloads and pods get it, so that a new version changes only one file. */
export function workloadLabelsOf(identity: Identity): Labels {
  const { version } = identity;
  const isLabel = version !== undefined && LABEL_VALUE.test(version);
  return { ...labelsOf(identity), ...(isLabel ? { "app.kubernetes.io/version": version } : {}) };
}

/** Returns the selector labels. They exclude the version, because selectors are immutable. */
export function selectorOf({ fleet, name }: Pick<Identity, "fleet" | "name">): Labels {
  return { "app.kubernetes.io/instance": fleet, "app.kubernetes.io/name": name };
}

export function ownedLabels({ fleet, site }: Pick<Identity, "fleet" | "site">): Labels {
  return { [MANAGED_BY_LABEL]: MANAGED_BY, [FLEET_LABEL]: fleet, [SITE_LABEL]: site };
}

/** Selects all objects that holdfast manages for a fleet. */
export function ownedSelector(fleet: string): string {
  return `${MANAGED_BY_LABEL}=${MANAGED_BY},${FLEET_LABEL}=${fleet}`;
}
