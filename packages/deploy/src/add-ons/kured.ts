import type { Fleet, Member } from "@holdfast/fleet";
import { clockTime, rebootTimes } from "@holdfast/fleet/azure-stack-hub";
import type { PlatformChart } from "./platform-chart.ts";

/**
 * Each version of kured is built for one Kubernetes minor version: https://kured.dev/docs/installation/ . Chart 6.0.0 is in kubereboot/charts with
 * app version 1.22.1; releases show 5.11.0 with 1.21.0 and 6.1.0 with 1.23.0.
 */
const VERSIONS: readonly { readonly minor: number; readonly chart: string; readonly tag: string }[] = [
  { minor: 33, chart: "5.11.0", tag: "1.21.0" },
  { minor: 34, chart: "6.0.0", tag: "1.22.1" },
  { minor: 35, chart: "6.1.0", tag: "1.23.0" },
];

/** Drains and reboots nodes one at a time if an update requires it (R128, R129), in the site's maintenance window. */
export const kured: PlatformChart = {
  release: "kured",
  namespace: "kube-system",
  what: "Reboots nodes one at a time after updates, in the site's maintenance window",
  pinAt: (fleet, member) => {
    // Without a window, it could reboot at any time, even at two sites at once.
    if (fleet.maintenance.reboots !== "kured" || timesAt(fleet, member) === undefined) return undefined;
    const { chart, tag, minor } = versionFor(member);
    return {
      chart: "kured",
      repository: "https://kubereboot.github.io/charts",
      version: chart,
      kubernetes: `1.${minor}`,
      images: { kured: { host: "ghcr.io", path: "kubereboot/kured", tag } },
    };
  },
  values: ({ fleet, member, image }) => {
    const { registry, path, tag } = image("kured");
    const times = timesAt(fleet, member);
    const { pullSecret } = fleet.registry;
    return {
      image: {
        repository: `${registry}/${path}`,
        tag,
        ...(pullSecret === undefined ? {} : { pullSecrets: [{ name: pullSecret }] }),
      },
      configuration: {
        ...(times === undefined
          ? {}
          : {
              rebootDays: times.days,
              startTime: clockTime(times.startMinute),
              endTime: clockTime(times.endMinute),
              timeZone: times.timeZone,
            }),
        // Check often enough not to miss a short window.
        period: "10m",
        concurrency: 1,
        // If a disruption budget blocks a drain, the node is released and tried again later.
        drainTimeout: "30m",
        forceReboot: false,
        annotateNodes: true,
      },
      // Includes control-plane nodes.
      tolerations: [{ key: "node-role.kubernetes.io/control-plane", operator: "Exists", effect: "NoSchedule" }],
      resources: { requests: { cpu: "10m", memory: "32Mi" }, limits: { memory: "128Mi" } },
      metrics: { create: fleet.monitoring.kind === "prometheus" },
    };
  },
};

function timesAt({ maintenance }: Fleet, { name }: Member) {
  return rebootTimes(maintenance.windows.filter(({ site }) => site === name));
}

/** Uses the newest version for clusters that aren't built by AKS Engine, because their Kubernetes version is unknown. */
function versionFor(member: Member) {
  const known = member.role === "site" ? member.cluster?.kubernetesVersion : undefined;
  const minor = known === undefined ? Infinity : Number(known.split(".")[1]);
  const last = VERSIONS[VERSIONS.length - 1] ?? { minor: 0, chart: "", tag: "" };
  return VERSIONS.find((each) => each.minor >= minor) ?? last;
}
