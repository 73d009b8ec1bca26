import { markdownText } from "../../syntax/index.ts";
import { chapter, code, section, step, steps, table, text } from "../blocks.ts";
import type { Block } from "../blocks.ts";
import { nodesOf, runCommand, shown, upgradeTime } from "../facts.ts";
import type { Facts } from "../facts.ts";
import { applyCommand } from "./by-hand.ts";

/** Describes how to run AKS Engine's script, or the pipeline that contains it. */
function engineStep(facts: Facts, mode: string, site: string) {
  return facts.hasPipeline
    ? step(`Run the pipeline for ${site}.`, runCommand(facts, mode, site))
    : step(`On the machine that deployed the cluster at ${site}:`, `rendered/aks-engine/${site}/${mode}.sh`);
}

export function scale(facts: Facts): readonly Block[] {
  const { fleet, hubs, order } = facts;
  const autoscaled = fleet.application.components.flatMap(({ name, replicas }) =>
    replicas.kind === "autoscaled"
      ? [[name, `${replicas.min} to ${replicas.max}, target ${replicas.targetCpuPercent} % CPU`]]
      : [[name, `${replicas.count}`]],
  );
  const [first = ""] = order;
  return [
    chapter("Scale"),
    text(
      "You can scale at three levels, from fastest to slowest: application replicas, cluster nodes, and hardware. Each site needs enough capacity for all users.",
    ),
    table(["component", "replicas at each site"], autoscaled),
    ...(facts.hasPipeline
      ? [
          text(
            "Change `replicas` or `resources` in the fleet file, render, and commit. The pipeline updates one site at a time.",
          ),
        ]
      : [text("Change `replicas` or `resources` in the fleet file, and commit it."), code(applyCommand())]),
    ...(hubs.length === 0
      ? [text("The clusters aren't managed by holdfast. Ask their owners for more nodes.")]
      : [
          section("Nodes"),
          table(
            ["cluster", "current nodes", "subscription (at most 50 nodes)"],
            hubs.map((hub) => [
              hub.name,
              `${hub.cluster.controlPlane.count} control plane, ${nodesOf(hub) - hub.cluster.controlPlane.count} workers`,
              markdownText(hub.platform.subscription),
            ]),
          ),
          steps(
            "Change `workerPools[].count` of one site. `holdfast check` verifies quotas, the subscription's node limit, and addresses. The number of control-plane nodes can't be changed.",
            step(
              "Render, review, and commit.",
              "holdfast render holdfast.yaml --diff rendered",
              "holdfast render holdfast.yaml --out rendered",
            ),
            engineStep(facts, "scale", first),
            "Scaling down drains all removed nodes at once. Check first that the others have enough capacity.",
            "Continue with the next site.",
          ),
          section("The Hub itself"),
          text(
            "To add capacity to a Hub, buy a scale unit with more servers and have the Hub's operator add it. Then request higher quotas for the subscription.",
          ),
        ]),
  ];
}

export function upgrade(facts: Facts): readonly Block[] {
  const { fleet, hubs, order } = facts;
  if (hubs.length === 0)
    return [
      chapter("Upgrade and patch"),
      text(
        `The owners of the clusters upgrade them. Upgrade only one site at a time, in the order ${order.join(", ")}, and drain it first (see **Planned switchover**).`,
      ),
    ];
  const [first = ""] = order;
  const windows = fleet.maintenance.windows.map(({ site, days, startMinute, durationMs, timeZone }) => [
    site,
    days.join(", "),
    `${String(Math.floor(startMinute / 60)).padStart(2, "0")}:${String(startMinute % 60).padStart(2, "0")} ${timeZone}`,
    shown(durationMs),
  ]);
  return [
    chapter("Upgrade and patch"),
    text(
      "You are responsible for upgrades. Upgrade one site, wait until it has been healthy for a day, then continue with the next.",
    ),
    table(
      ["cluster", "Kubernetes", "AKS Engine", "upgrade time"],
      hubs.map((hub) => [hub.name, hub.cluster.kubernetesVersion, hub.platform.engine.version, upgradeTime(hub)]),
    ),
    section("Kubernetes, with the base image"),
    steps(
      "Ask the Hub's operator to download the base image of the new AKS Engine release. The upgrade needs quota for one more machine.",
      "Change `kubernetesVersion` (one minor version at a time) and `engine.version` of one site. Check, render, and commit.",
      `Drain ${first}, see **Planned switchover**.`,
      engineStep(facts, "upgrade", first),
      "If the upgrade is interrupted, run it again: it continues where it stopped.",
      step("Check that the site is healthy, then send users there again.", applyCommand(first)),
    ),
    section("Only the base image"),
    text(
      "Newer base images contain security fixes for the kernel and the system. The Kubernetes version doesn't change.",
    ),
    steps(
      "Ask the Hub's operator to download the latest image for this release.",
      engineStep(facts, "upgrade-os-image", first),
      "Continue with the next site.",
    ),
    section("Between upgrades"),
    text(
      fleet.maintenance.unattendedUpgrades
        ? "Nodes install security updates automatically, but don't reboot."
        : "Nodes don't install updates automatically (`maintenance.unattendedUpgrades: false`). They get them only when you upgrade.",
      fleet.maintenance.reboots === "kured"
        ? "kured drains and reboots one node at a time, in these windows, which never overlap:"
        : "You have to reboot nodes yourself (`maintenance.reboots: manual`): `kubectl drain`, reboot, `kubectl uncordon`, one node at a time, and one site at a time.",
    ),
    ...(windows.length === 0 ? [] : [table(["site", "days", "start", "duration"], windows)]),
  ];
}

export function rotate(facts: Facts): readonly Block[] {
  const { fleet, hubs, order, postgresql } = facts;
  const [first = ""] = order;
  const { kind } = fleet.access.secrets;
  return [
    chapter("Rotate certificates and secrets"),
    ...(hubs.length === 0
      ? []
      : [
          section("A cluster's certificates"),
          text(
            "AKS Engine creates new certificates for etcd, the API server and kubeconfigs. **The Kubernetes API is unavailable during the rotation**, so drain the site first. The application's pods keep running.",
          ),
          steps(
            engineStep(facts, "rotate-certs", first),
            `All kubeconfigs of this cluster become invalid. Users must download new ones${facts.hasPipeline ? "; the pipeline creates its own" : ""}.`,
            "Continue with the next site.",
          ),
        ]),
    ...(kind === "kubernetes" && !facts.hasPipeline && postgresql.length > 0
      ? [
          section("Values that holdfast generated"),
          text(
            "This command renews PostgreSQL's passwords and certificates, and the logins between the sites, without downtime. All sites must be reachable.",
          ),
          code("holdfast rotate holdfast.yaml"),
        ]
      : []),
    section("A password or key that you supplied"),
    steps(
      kind === "kubernetes"
        ? "Create a new value, and store it in the same place as the old one."
        : step(
            "Write the new value to the vault, under its name in `rendered/access/_secrets/README.md`. This command creates a random one. Don't delete the old value first: a Key Vault reserves the name of a deleted secret for weeks.",
            "openssl rand -hex 32 | tr -d '\\n' | rendered/access/_secrets/put.sh NAME",
          ),
      step(
        "Copy it to each site, and restart the pods that use it.",
        ...order.map((site) => `kubectl config use-context ${site} && rendered/access/${site}/fill-secrets.sh`),
      ),
      "Databases store their own passwords. Change the password at the primary first (`ALTER ROLE`, `db.changeUserPassword`). Replicas get it automatically.",
    ),
    ...(postgresql.length === 0
      ? []
      : [
          section("The voters' logins"),
          text(
            "Sites connect to the other voters with a token in the Secret `holdfast-voter-token`. Deleting that Secret doesn't revoke the token, because Kubernetes issues the same one again.",
          ),
          ...(facts.hasPipeline
            ? [
                text(
                  "Delete the service account at one voter, and run the pipeline until the other sites have its new login. Until then, that voter can't vote. Continue with the next voter only when `holdfast status` shows that all sites reach this one.",
                ),
                code(`kubectl --context ${first} --namespace holdfast-system delete serviceaccount holdfast-voter`),
              ]
            : [code("holdfast rotate holdfast.yaml --only logins")]),
        ]),
    ...(fleet.traffic.tls.kind === "cert-manager"
      ? [
          section("The site's certificate"),
          text(
            `cert-manager renews it automatically, with the issuer \`${fleet.traffic.tls.issuer}\`. If that fails, its events show the reason: \`kubectl get certificates --all-namespaces\`.`,
          ),
        ]
      : []),
  ];
}
