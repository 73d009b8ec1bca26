import { addonCharts, installedAt } from "@holdfast/deploy/add-ons";
import type { ChartPin, PlatformChart } from "@holdfast/deploy/add-ons";
import { membersOf } from "@holdfast/fleet";
import type { Fleet, Member } from "@holdfast/fleet";
import { toYaml } from "../syntax/index.ts";
import type { RenderedFile } from "../rendered-file.ts";

/** Renders the values of a cluster's add-on charts. Paths are relative to the site's folder. */
export function platformFiles(fleet: Fleet, member: Member): readonly RenderedFile[] {
  const installed = installedAt(fleet, member);
  if (installed.length === 0) return [];
  return [
    ...installed.flatMap(({ chart, pin, context }) => [
      {
        path: `platform/${chart.release}/values.yaml`,
        content: `# ${chart.what}.\n# Chart ${pin.chart} ${pin.version} from ${pin.repository}\n${toYaml(chart.values(context))}`,
      },
      ...Object.entries(chart.manifests?.(context) ?? {}).map(([name, manifest]) => ({
        path: `platform/${chart.release}/${name}`,
        content: toYaml(manifest),
      })),
    ]),
  ];
}

function addonOf(chart: PlatformChart): string | undefined {
  return Object.entries(addonCharts).find(([, charts]) => charts.includes(chart))?.[0];
}

/** Lists every chart with its version at each site, to find affected sites after a security fix. */
export function platformList(fleet: Fleet): readonly RenderedFile[] {
  const entries = new Map<
    string,
    { readonly chart: PlatformChart; readonly pin: ChartPin; readonly sites: string[] }
  >();
  for (const member of membersOf(fleet)) {
    for (const { chart, pin } of installedAt(fleet, member)) {
      const id = `${chart.release} ${pin.version}`;
      const entry = entries.get(id) ?? { chart, pin, sites: [] };
      entries.set(id, entry);
      entry.sites.push(member.name);
    }
  }
  if (entries.size === 0) return [];
  const charts = [...entries.values()].map(({ chart, pin, sites }) => ({
    release: chart.release,
    namespace: chart.namespace,
    what: chart.what,
    repository: pin.repository,
    chart: pin.chart,
    version: pin.version,
    kubernetes: pin.kubernetes,
    addon: addonOf(chart),
    images: Object.values(pin.images).map(({ host, path, tag }) => `${host}/${path}:${tag}`),
    sites,
  }));
  return [
    {
      path: "_charts/platform.yaml",
      content: `# Pinned third-party charts. Rendered by holdfast.\n${toYaml({ charts })}`,
    },
  ];
}
