import {
  componentPolicy,
  cronJobsAt,
  openPortName,
  renderComponent,
  resourcesOf,
  tlsSecretName,
} from "@holdfast/deploy/manifests";
import type { SiteContext } from "@holdfast/deploy/manifests";
import type { Component, Fleet } from "@holdfast/fleet";

/** Values that users adjust, and those that differ per site. The chart's own values apply to the whole fleet. */
interface ComponentValues {
  readonly image?: ImageValues;
  readonly replicas?: number;
  readonly autoscaling?: {
    readonly minReplicas: number;
    readonly maxReplicas: number;
    readonly targetCpuPercent: number;
  };
  readonly resources?: ReturnType<typeof resourcesOf>;
  readonly configuration?: Readonly<Record<string, string>>;
  /** Cron jobs that run at this site. */
  readonly cronJobs?: readonly string[];
  /** Settings of the Service that exposes a TCP port at the site's address. */
  readonly openPort?: { readonly annotations: unknown; readonly spec: unknown };
  /** Network policy rules: addresses of the stores as seen from this site. */
  readonly storeEgress?: unknown;
}

interface ImageValues {
  readonly repository: string;
  readonly tag?: string;
  readonly digest?: string;
}

interface ApplicationValues {
  readonly site?: string;
  readonly host?: string;
  readonly tls?: { readonly secretName: string; readonly issuer?: string };
  /** Whether an upgrade runs the migrations first. Set at one site only. */
  readonly migrate?: boolean;
  readonly components?: Readonly<Record<string, ComponentValues>>;
}

export function fleetValues(context: SiteContext): ApplicationValues {
  const { application, traffic } = context.fleet;
  const secretName = tlsSecretName(context);
  return {
    host: traffic.host,
    ...(secretName === undefined
      ? {}
      : { tls: { secretName, ...(traffic.tls.kind === "cert-manager" ? { issuer: traffic.tls.issuer } : {}) } }),
    ...(hasMigrations(context.fleet) ? { migrate: false } : {}),
    components: Object.fromEntries(
      application.components.map((component): [string, ComponentValues] => {
        const { replicas } = component;
        const common = configurationOf(component, (value) => (value.includes(SITE) ? undefined : value));
        return [
          component.name,
          {
            image: imageValues(component.image),
            ...(replicas.kind === "fixed"
              ? { replicas: replicas.count }
              : {
                  autoscaling: {
                    minReplicas: replicas.min,
                    maxReplicas: replicas.max,
                    targetCpuPercent: replicas.targetCpuPercent,
                  },
                }),
            resources: resourcesOf(component.resources),
            ...(common === undefined ? {} : { configuration: common }),
          },
        ];
      }),
    ),
  };
}

/** Helm merges this with the chart's own values. */
export function siteValues(context: SiteContext): ApplicationValues {
  const components = context.fleet.application.components.flatMap((component): [string, ComponentValues][] => {
    const own = configurationOf(component, (value) =>
      value.includes(SITE) ? value.replaceAll(SITE, () => context.name) : undefined,
    );
    const storeEgress = reachesStore(context.fleet, component)
      ? (componentPolicy(context, component)["spec"] as { readonly egress: unknown }).egress
      : undefined;
    const cronJobs =
      component.cronJobs.length === 0 ? undefined : cronJobsAt(context, component).map(({ name }) => name);
    const service = renderComponent(context, component).find(
      ({ kind, metadata }) => kind === "Service" && metadata.name === openPortName(component.name),
    );
    if ([own, storeEgress, cronJobs, service].every((value) => value === undefined)) return [];
    return [
      [
        component.name,
        {
          ...(own === undefined ? {} : { configuration: own }),
          ...(cronJobs === undefined ? {} : { cronJobs }),
          ...(service === undefined
            ? {}
            : { openPort: { annotations: service.metadata.annotations ?? {}, spec: service["spec"] } }),
          ...(storeEgress === undefined ? {} : { storeEgress }),
        },
      ],
    ];
  });
  return {
    site: context.name,
    ...(components.length === 0 ? {} : { components: Object.fromEntries(components) }),
  };
}

const SITE = "${site}";

/** Returns the configuration sorted by name, or undefined if it is empty. */
function configurationOf(component: Component, change: (value: string) => string | undefined) {
  const entries = Object.entries(component.configuration).flatMap(([key, value]): [string, string][] => {
    const changed = change(value);
    return changed === undefined ? [] : [[key, changed]];
  });
  return entries.length === 0 ? undefined : Object.fromEntries(entries.sort(([a], [b]) => (a < b ? -1 : 1)));
}

export function hasMigrations({ application }: Fleet): boolean {
  return application.components.some(({ migration }) => migration !== undefined);
}

/** Only these policies contain addresses of other sites. */
export function reachesStore({ stores }: Fleet, { connectsTo }: Component): boolean {
  return stores.some(({ name }) => connectsTo.includes(name));
}

export function imageValues(image: string): ImageValues {
  const [name = "", digest] = image.split("@");
  const colon = name.indexOf(":", name.lastIndexOf("/") + 1);
  return {
    repository: colon === -1 ? name : name.slice(0, colon),
    ...(colon === -1 ? {} : { tag: name.slice(colon + 1) }),
    ...(digest === undefined ? {} : { digest }),
  };
}
