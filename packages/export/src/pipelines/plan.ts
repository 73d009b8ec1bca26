import { addonsAt } from "@holdfast/deploy/add-ons";
import { registersOf, requiredSecrets } from "@holdfast/deploy/manifests";
import type { Fleet, Member, SiteName } from "@holdfast/fleet";
import { isHubSite } from "@holdfast/fleet/azure-stack-hub";
import {
  adminKubeconfig,
  deployerKubeconfig,
  gatewayAddress,
  hubLogin,
  nodeKey,
  providerOf,
  stateIdentity,
  storedKeys,
} from "../secret-storage/index.ts";
import { platformSecrets } from "../access/index.ts";
import type { StoredValue } from "../secret-storage/index.ts";
import { operatedStoresAt } from "../operators/index.ts";
import { agentFor, agentForFleet } from "./agents.ts";
import type { Agent } from "./agents.ts";
import { OPERATED_STORES, dependsOnLaterSite } from "./scripts/database-stages.ts";
import { deployOrder } from "./scripts/deploy-order.ts";
import { azureScript, azureVariables } from "./scripts/fleet-scripts.ts";
import {
  addressVariable,
  infrastructureScript,
  networkVariables,
  placeOf,
  tunnelPeers,
} from "./scripts/hub-scripts.ts";

/**
 * Run modes. `deploy` deploys the fleet file to all sites; the others are started manually. `first-deploy` is for a new fleet and
 * checks the sites at the end, because none works without a quorum. The rest apply to one site.
 */
export const modes = [
  "deploy",
  "first-deploy",
  "redeploy",
  "scale",
  "upgrade",
  "upgrade-os-image",
  "rotate-certs",
] as const;
export type Mode = (typeof modes)[number];

/** A stage, independent of the pipeline system. */
export interface Stage {
  /** Letters, digits and underscores. */
  readonly id: string;
  readonly title: string;
  /** Target site. Undefined for a fleet-wide stage. */
  readonly site?: SiteName;
  readonly agent: Agent;
  readonly modes: readonly Mode[];
  /** Also runs if the run rebuilds one of these sites, because a rebuilt site has a new gateway address and new logins. */
  readonly alsoFor: readonly SiteName[];
  /** Relative to the folder of the rendered files. */
  readonly script: string;
  /** `mode` is replaced by the mode of the run. */
  readonly argument?: "mode" | "rest" | "ready" | "logins";
  readonly secrets: readonly { readonly env: string; readonly value: StoredValue }[];
  /** Variables of the pipeline that aren't secret. */
  readonly variables: readonly string[];
  /** Whether the stage requires manual approval. */
  readonly approval: boolean;
  /** Whether it stores the encrypted output of AKS Engine. */
  readonly keepsState: boolean;
  readonly minutesMax: number;
}

const BUILD: readonly Mode[] = ["deploy", "first-deploy", "redeploy"];
const CHANGE: readonly Mode[] = ["scale", "upgrade", "upgrade-os-image", "rotate-certs"];

/** Returns the stages in order. Each waits for the previous one, and a failure stops the run. */
export function stagesOf(fleet: Fleet): readonly Stage[] {
  const ordered = deployOrder(fleet);
  const perSite = ordered.map((member, index) => siteStages(fleet, member, index));
  return [
    stage({
      id: "check",
      title: "Check the design and the rendered files",
      agent: agentForFleet(fleet),
      modes,
      script: "pipelines/check.sh",
      variables: ["HOLDFAST_PACKAGE"],
      minutesMax: 15,
    }),
    ...(azureScript(fleet) === undefined
      ? []
      : [
          stage({
            id: "azure",
            title: "Public Azure",
            agent: agentForFleet(fleet),
            modes: ["deploy", "first-deploy"],
            script: "pipelines/azure.sh",
            variables: azureVariables(fleet),
          }),
        ]),
    ...ordered.flatMap((member) => networkStages(fleet, member)),
    ...ordered.flatMap((member) => connectionStages(fleet, member)),
    ...perSite.flat(),
    ...ordered.flatMap((member) => restStages(fleet, member)),
    ...ordered.flatMap((member) => readyStages(fleet, member)),
    ...ordered.flatMap((member) => loginStages(fleet, member)),
    ...verifyStages(fleet, ordered),
  ];
}

type Given = Pick<Stage, "id" | "title" | "agent" | "modes" | "script"> & Partial<Stage>;

function stage(given: Given): Stage {
  return {
    alsoFor: [],
    secrets: [],
    variables: [],
    approval: false,
    keepsState: false,
    minutesMax: 60,
    ...given,
  };
}

const id = (what: string, site: SiteName): string => `${what}_${site.replaceAll("-", "_")}`;

function hubSecrets(fleet: Fleet, site: SiteName) {
  const hub = fleet.sites.filter(isHubSite).find(({ name }) => name === site);
  return hub === undefined ? [] : hubLogin(hub).map(({ env, ...value }) => ({ env, value }));
}

function networkStages(fleet: Fleet, member: Member): readonly Stage[] {
  const { name: site } = member;
  const place = placeOf(fleet, site);
  if (place === undefined || infrastructureScript(place) === undefined) return [];
  return [
    stage({
      id: id("infrastructure", site),
      title: `${site}: network and VPN gateway`,
      site,
      agent: agentFor(fleet, member, { management: true, kubernetesApi: false }),
      modes: BUILD,
      script: `pipelines/${site}/infrastructure.sh`,
      secrets: hubSecrets(fleet, site),
      variables: networkVariables(place),
      minutesMax: 120,
    }),
  ];
}

function connectionStages(fleet: Fleet, member: Member): readonly Stage[] {
  const { name: site } = member;
  const place = placeOf(fleet, site);
  const peers = place === undefined ? [] : tunnelPeers(place);
  if (peers.length === 0) return [];
  return [
    stage({
      id: id("connections", site),
      title: `${site}: tunnels to ${peers.join(", ")}`,
      site,
      agent: agentFor(fleet, member, { management: true, kubernetesApi: false }),
      modes: BUILD,
      alsoFor: peers,
      script: `pipelines/${site}/connections.sh`,
      secrets: [
        ...hubSecrets(fleet, site),
        ...peers.map((peer) => ({ env: addressVariable(peer), value: gatewayAddress(peer) })),
      ],
    }),
  ];
}

function siteStages(fleet: Fleet, member: Member, index: number): readonly Stage[] {
  const { name: site } = member;
  const approval = fleet.delivery.approval && index > 0;
  const hub = fleet.sites.filter(isHubSite).find(({ name }) => name === site);
  const api = agentFor(fleet, member, { management: false, kubernetesApi: true });
  const engine =
    hub === undefined
      ? []
      : [
          ...hubSecrets(fleet, site),
          { env: "HOLDFAST_AGE_KEY", value: stateIdentity(site) },
          { env: "HOLDFAST_SSH_PRIVATE_KEY", value: nodeKey(site) },
        ];
  const cluster = {
    site,
    script: `pipelines/${site}/cluster.sh`,
    argument: "mode",
    secrets: engine,
    keepsState: true,
  } as const;
  const stages = [
    ...(hub === undefined
      ? []
      : [
          stage({
            ...cluster,
            id: id("cluster", site),
            title: `${site}: cluster`,
            agent: agentFor(fleet, member, { management: true, kubernetesApi: false }),
            modes: BUILD,
            minutesMax: 180,
          }),
          stage({
            ...cluster,
            id: id("nodes", site),
            title: `${site}: scale, upgrade or rotate`,
            agent: agentFor(fleet, member, { management: true, kubernetesApi: true }),
            modes: CHANGE,
            // 15 minutes per machine, plus AKS Engine's setup and cleanup.
            minutesMax:
              60 +
              15 *
                (hub.cluster.controlPlane.count + hub.cluster.workerPools.reduce((sum, { count }) => sum + count, 0)),
          }),
        ]),
    stage({
      id: id("platform", site),
      title: `${site}: platform and permissions`,
      site,
      agent: api,
      modes: [...BUILD, ...CHANGE],
      script: `pipelines/${site}/platform.sh`,
      secrets: [
        { env: "ADMIN_KUBECONFIG", value: adminKubeconfig(site) },
        ...ciOnly(fleet, storedKeys(platformSecrets(fleet, member), site)),
      ],
      variables: [
        ...(addonsAt(fleet, member).length === 0 ? [] : ["HOLDFAST_PACKAGE"]),
        ...platformVariables(fleet, member),
      ],
      minutesMax: 90,
    }),
    ...(operatedStoresAt(fleet, member).length === 0
      ? []
      : [
          databasesStage(fleet, member, {
            id: id("databases", site),
            title: `${site}: databases with operators`,
            modes: [...BUILD, ...CHANGE],
            argument: "mode",
          }),
        ]),
    stage({
      id: id("application", site),
      title: `${site}: application and health check`,
      site,
      agent: api,
      modes: [...BUILD, ...CHANGE],
      script: `pipelines/${site}/application.sh`,
      argument: "mode",
      variables: ["HOLDFAST_PACKAGE", ...operatedVariable(fleet, member)],
      secrets: [
        { env: "DEPLOYER_KUBECONFIG", value: deployerKubeconfig(site) },
        ...ciOnly(fleet, storedKeys(requiredSecrets(fleet, site), site)),
      ],
    }),
  ];
  return stages.map((each, position) => ({ ...each, approval: approval && position === 0 }));
}

function databasesStage(
  fleet: Fleet,
  member: Member,
  given: Pick<Stage, "id" | "title" | "modes"> & { readonly argument: NonNullable<Stage["argument"]> },
): Stage {
  const { name: site } = member;
  return stage({
    ...given,
    site,
    agent: agentFor(fleet, member, { management: false, kubernetesApi: true }),
    script: `pipelines/${site}/databases.sh`,
    secrets: [
      { env: "ADMIN_KUBECONFIG", value: adminKubeconfig(site) },
      ...ciOnly(fleet, storedKeys(requiredSecrets(fleet, site), site)),
    ],
    variables: operatedVariable(fleet, member),
    minutesMax: 90,
  });
}

/**
 * Deploys the stores that had to wait for a later site: new standbys need their primary, and MongoDB's main site needs
 * the other members.
 */
function restStages(fleet: Fleet, member: Member): readonly Stage[] {
  if (!operatedStoresAt(fleet, member).some((each) => dependsOnLaterSite(fleet, each))) return [];
  return [
    databasesStage(fleet, member, {
      id: id("databases_rest", member.name),
      title: `${member.name}: databases that depend on another site`,
      modes: ["first-deploy"],
      argument: "rest",
    }),
  ];
}

/** A site can only report its stores as ready after all their sites are deployed. */
function readyStages(fleet: Fleet, member: Member): readonly Stage[] {
  if (operatedStoresAt(fleet, member).length === 0) return [];
  return [
    databasesStage(fleet, member, {
      id: id("databases_ready", member.name),
      title: `${member.name}: databases are ready`,
      modes: ["first-deploy"],
      argument: "ready",
    }),
  ];
}

function operatedVariable(fleet: Fleet, member: Member): readonly string[] {
  return operatedStoresAt(fleet, member).length === 0 ? [] : [OPERATED_STORES];
}

/** Without a vault, each value is an environment variable with its own name. */
function ciOnly(fleet: Fleet, values: readonly StoredValue[]) {
  const provider = providerOf(fleet);
  return provider.writable ? [] : values.map((value) => ({ env: provider.reference(value), value }));
}

function platformVariables({ traffic: { tls } }: Fleet, { role }: Member): readonly string[] {
  const solver = tls.kind === "cert-manager" ? tls.solver : undefined;
  if (role === "witness" || solver?.kind !== "dns-01" || solver.provider !== "azure-dns") return [];
  return ["SUBSCRIPTION_ID", "RESOURCE_GROUP", "TENANT_ID", "CLIENT_ID"].map((name) => `AZURE_DNS_${name}`);
}

/** Initializing a register requires all voters, so each site must have all logins before anything waits for a store. */
function loginStages(fleet: Fleet, member: Member): readonly Stage[] {
  if (registersOf(fleet).length === 0 || requiredSecrets(fleet, member.name).length === 0) return [];
  return [
    verifyStage(fleet, member, {
      id: id("logins", member.name),
      title: `${member.name}: logins to the other voters`,
      modes: ["first-deploy"],
      argument: "logins",
    }),
  ];
}

/** When all sites exist, each gets the logins to voters that were deployed later, and is checked. */
function verifyStages(fleet: Fleet, members: readonly Member[]): readonly Stage[] {
  return members.map((member) =>
    verifyStage(fleet, member, {
      id: id("verify", member.name),
      title: `${member.name}: final check`,
      modes: BUILD,
      alsoFor: members.map(({ name }) => name).filter((name) => name !== member.name),
    }),
  );
}

function verifyStage(
  fleet: Fleet,
  member: Member,
  given: Pick<Stage, "id" | "title" | "modes"> & Partial<Stage>,
): Stage {
  const { name: site } = member;
  return stage({
    ...given,
    site,
    agent: agentFor(fleet, member, { management: false, kubernetesApi: true }),
    script: `pipelines/${site}/verify.sh`,
    variables: ["HOLDFAST_PACKAGE", ...operatedVariable(fleet, member)],
    secrets: [
      { env: "DEPLOYER_KUBECONFIG", value: deployerKubeconfig(site) },
      ...ciOnly(fleet, storedKeys(requiredSecrets(fleet, site), site)),
    ],
    minutesMax: 30,
  });
}
