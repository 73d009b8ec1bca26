import {
  allowDns,
  componentPolicy,
  configurationAt,
  denyByDefault,
  jobPolicies,
  openPortName,
  renderCertificate,
  renderComponent,
  renderCronJob,
  renderHosts,
} from "@holdfast/deploy/manifests";
import type { SiteContext } from "@holdfast/deploy/manifests";
import type { Component, Fleet } from "@holdfast/fleet";
import { assert } from "@holdfast/fleet/base";
import { MANAGED_BY_LABEL, SITE_LABEL } from "@holdfast/fleet/cluster-objects";
import type { Manifest } from "@holdfast/fleet/cluster-objects";
import type { RenderedFile } from "../../rendered-file.ts";
import { blockOf, scalarOf, templateText } from "./template-text.ts";
import { imageValues, reachesStore } from "./values.ts";

/**
 * The templates are created from the manifests of `kubernetes/`, with placeholders for values that differ per site or that users adjust, so they
 * can't diverge. `context` may be any site, because the rest is the same. Stores are excluded: data must outlive a release, and `helm uninstall`
 * must not delete it.
 */
export function applicationTemplates(context: SiteContext): readonly RenderedFile[] {
  const { fleet } = context;
  const { namespace, components } = fleet.application;
  const common = [
    denyByDefault(context, namespace),
    allowDns(context, namespace),
    ...renderCertificate(context),
    ...renderHosts(context),
  ];
  return [
    ...common.map((manifest) => fileOf("", manifest, templateText(templateOf(fleet, manifest)))),
    ...components.flatMap((component) =>
      manifestsOf(context, component).map((manifest) => {
        const variables = { component: `index .Values.components ${JSON.stringify(component.name)}` };
        const text = templateText(templateOf(fleet, manifest, component), variables, conditionOf(manifest));
        return fileOf(component.name, manifest, text);
      }),
    ),
  ];
}

function manifestsOf(context: SiteContext, component: Component): readonly Manifest[] {
  const configuration = configurationAt(context, component);
  return [
    ...renderComponent(context, component)
      .filter(({ kind }) => kind !== "CronJob")
      .map((manifest) => (manifest.kind === "Job" ? asHook(manifest) : manifest))
      .map((manifest) => (manifest.metadata.name === openPortName(component.name) ? annotated(manifest) : manifest)),
    ...component.cronJobs.map((job) => renderCronJob(context, component, job, configuration)),
    componentPolicy(context, component),
    ...jobPolicies(context, component),
  ];
}

function annotated({ metadata, ...manifest }: Manifest): Manifest {
  return { ...manifest, metadata: { ...metadata, annotations: metadata.annotations ?? {} } };
}

/**
 * Uses post-install instead of pre-install, because Secrets and network policies don't exist earlier:
 * https://helm.sh/docs/topics/charts_hooks/
 */
function asHook({ metadata, ...manifest }: Manifest): Manifest {
  const hook = { "helm.sh/hook": "post-install,pre-upgrade", "helm.sh/hook-delete-policy": "before-hook-creation" };
  return { ...manifest, metadata: { ...metadata, annotations: { ...metadata.annotations, ...hook } } };
}

/** Returns the template condition for objects that exist only at some sites. */
function conditionOf({ kind, metadata }: Manifest): string | undefined {
  if (kind === "Job") return ".Values.migrate";
  return kind === "CronJob" ? `has ${JSON.stringify(metadata.name)} $component.cronJobs` : undefined;
}

function fileOf(folder: string, { kind, metadata }: Manifest, content: string): RenderedFile {
  const base = kind.replace(/(?<=[a-z])(?=[A-Z])/g, "-").toLowerCase();
  const name =
    folder === ""
      ? `${base}-${metadata.name}`
      : `${folder}/${base}${metadata.name === folder ? "" : `-${metadata.name}`}`;
  return { path: `templates/${name}.yaml`, content };
}

type Path = readonly (string | number)[];

function templateOf(fleet: Fleet, manifest: Manifest, component?: Component): unknown {
  const general = named(manifest);
  const changes = component === undefined ? changesOfCommon(fleet, manifest) : changesOf(fleet, manifest, component);
  return changes.reduce<unknown>((data, [path, value]) => replaceAt(data, path, value), general);
}

/** Replaces the namespace and the managed-by, site and version labels with Helm expressions. */
function named(data: unknown): unknown {
  if (Array.isArray(data)) return data.map(named);
  if (typeof data !== "object" || data === null) return data;
  return Object.fromEntries(
    Object.entries(data).map(([key, value]: [string, unknown]) => {
      if (key === MANAGED_BY_LABEL) return [key, scalarOf(".Release.Service")];
      if (key === SITE_LABEL) return [key, scalarOf(".Values.site | quote")];
      if (key === "app.kubernetes.io/version") return [key, scalarOf("$component.image.tag | quote")];
      if (key === "metadata" && hasNamespace(value))
        return [key, { ...(named(value) as object), namespace: scalarOf(".Release.Namespace") }];
      return [key, named(value)];
    }),
  );
}

function hasNamespace(value: unknown): boolean {
  return typeof value === "object" && value !== null && "namespace" in value;
}

function changesOfCommon(fleet: Fleet, manifest: Manifest): readonly (readonly [Path, string])[] {
  if (manifest.kind === "Ingress") return changesOfIngress(fleet, manifest);
  if (manifest.kind !== "Certificate") return [];
  return [
    [["metadata", "name"], scalarOf(".Values.tls.secretName | quote")],
    [["spec", "secretName"], scalarOf(".Values.tls.secretName | quote")],
    [["spec", "dnsNames", 0], scalarOf(".Values.host | quote")],
    [["spec", "issuerRef", "name"], scalarOf(".Values.tls.issuer | quote")],
  ];
}

function changesOf(fleet: Fleet, manifest: Manifest, component: Component): readonly (readonly [Path, string])[] {
  const container: Path = ["spec", "template", "spec", "containers", 0];
  const hasConfiguration = Object.keys(component.configuration).length > 0;
  switch (manifest.kind) {
    case "ConfigMap":
      return [
        [["metadata", "name"], configurationName(component)],
        [["data"], blockOf("$component.configuration")],
      ];
    case "Deployment":
      return [
        ...(component.replicas.kind === "fixed"
          ? [[["spec", "replicas"], scalarOf("$component.replicas")] as const]
          : []),
        ...(hasConfiguration
          ? [[[...container, "envFrom", 0, "configMapRef", "name"], configurationName(component)] as const]
          : []),
        [[...container, "image"], scalarOf(imageExpression(component.image))],
        [[...container, "resources"], blockOf("$component.resources")],
      ];
    case "Service":
      return manifest.metadata.name === openPortName(component.name)
        ? [
            [["metadata", "annotations"], blockOf("$component.openPort.annotations")],
            [["spec"], blockOf("$component.openPort.spec")],
          ]
        : [];
    case "Job":
    case "CronJob":
      return changesOfJob(manifest, component);
    case "HorizontalPodAutoscaler":
      return [
        [["spec", "minReplicas"], scalarOf("$component.autoscaling.minReplicas")],
        [["spec", "maxReplicas"], scalarOf("$component.autoscaling.maxReplicas")],
        [
          ["spec", "metrics", 0, "resource", "target", "averageUtilization"],
          scalarOf("$component.autoscaling.targetCpuPercent"),
        ],
      ];
    case "Ingress":
      return changesOfIngress(fleet, manifest);
    case "NetworkPolicy":
      return reachesStore(fleet, component) && hasEgress(manifest)
        ? [[["spec", "egress"], blockOf("$component.storeEgress")]]
        : [];
    default:
      return [];
  }
}

/** Uses Helm's own digest, which differs from ours. It only matters that a changed configuration changes the name. */
function configurationName({ name }: Component): string {
  return scalarOf(`$component.configuration | toJson | sha256sum | trunc 10 | printf "${name}-%s" | quote`);
}

function changesOfJob({ kind }: Manifest, component: Component): readonly (readonly [Path, string])[] {
  const template: Path = kind === "Job" ? ["spec", "template"] : ["spec", "jobTemplate", "spec", "template"];
  const container: Path = [...template, "spec", "containers", 0];
  const names = Object.keys(component.configuration).sort();
  return [
    [[...container, "image"], scalarOf(imageExpression(component.image))],
    [[...container, "resources"], blockOf("$component.resources")],
    ...names.map((name, index) => {
      const value = scalarOf(`index $component.configuration ${JSON.stringify(name)} | quote`);
      return [[...container, "env", index, "value"], value] as const;
    }),
  ];
}

function hasEgress({ spec }: Manifest): boolean {
  return (spec as { readonly egress: readonly unknown[] }).egress.length > 0;
}

/** The Ingress with the certificate may belong to the host or to a component. */
function changesOfIngress({ traffic }: Fleet, { spec }: Manifest): readonly (readonly [Path, string])[] {
  const { rules, tls } = spec as { readonly rules: readonly { readonly host: string }[]; readonly tls?: unknown };
  // Other hosts are fixed by the fleet file.
  const isMain = rules[0]?.host === traffic.host;
  const host = scalarOf(".Values.host | quote");
  return [
    ...(isMain ? [[["spec", "rules", 0, "host"], host] as const] : []),
    ...(tls !== undefined
      ? [
          ...(isMain ? [[["spec", "tls", 0, "hosts", 0], host] as const] : []),
          [["spec", "tls", 0, "secretName"], scalarOf(".Values.tls.secretName | quote")] as const,
        ]
      : []),
  ];
}

/** Builds the image reference with a tag, a digest or both, as in the fleet file. */
function imageExpression(image: string): string {
  const { tag, digest } = imageValues(image);
  const format = `%s${tag === undefined ? "" : ":%s"}${digest === undefined ? "" : "@%s"}`;
  const parts = ["repository", ...(tag === undefined ? [] : ["tag"]), ...(digest === undefined ? [] : ["digest"])];
  return `printf "${format}" ${parts.map((part) => `$component.image.${part}`).join(" ")} | quote`;
}

/** Throws if the path doesn't exist, so that manifest changes are caught during rendering. */
function replaceAt(data: unknown, [key, ...rest]: Path, value: string): unknown {
  if (key === undefined) return value;
  assert(typeof data === "object" && data !== null && key in data, `the manifest has ${String(key)}`);
  const inner: unknown = replaceAt((data as Readonly<Record<string | number, unknown>>)[key], rest, value);
  if (Array.isArray(data)) return data.map((item: unknown, index) => (index === key ? inner : item));
  return { ...data, [key]: inner };
}
