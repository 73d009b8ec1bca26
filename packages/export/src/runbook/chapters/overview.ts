import { membersOf } from "@holdfast/fleet";
import type { Fleet } from "@holdfast/fleet";
import { markdownText } from "../../syntax/index.ts";
import { chapter, list, table, text } from "../blocks.ts";
import type { Block } from "../blocks.ts";
import { UPGRADE_MINUTES, joined, shown, upgradeTime, verdictMs } from "../facts.ts";
import type { Facts } from "../facts.ts";

export function overview(facts: Facts): readonly Block[] {
  const { fleet } = facts;
  return [
    chapter("The fleet"),
    table(
      ["site", "location", "platform", "API server", "ingress"],
      membersOf(fleet).map(({ name, role, location, platform, addresses }) => [
        `**${name}**${role === "witness" ? " (witness)" : ""}`,
        markdownText([location.dataCentre, location.region].filter(Boolean).join(", ")),
        platform.kind === "azure-stack-hub"
          ? `Azure Stack Hub, ${platform.connectivity}, ${platform.identity}`
          : markdownText(platform.distribution ?? "Kubernetes"),
        addresses.peering.kubernetesApi === undefined
          ? ""
          : `${addresses.peering.kubernetesApi.host}:${addresses.peering.kubernetesApi.port}`,
        addresses.ingress === undefined ? "" : addresses.ingress.host,
      ]),
    ),
    text(
      `Users open \`${fleet.traffic.host}\`.`,
      `Sites are updated in this order: ${joined(facts.order)}.`,
      "The commands on this page use kubectl contexts named after the sites.",
    ),
    chapter("Contacts"),
    fleet.monitoring.alertMail === undefined
      ? text(
          "The fleet file has no address for alerts (`monitoring.alertMail`). Write names and phone numbers on the printed copy of this page.",
        )
      : text(
          `Alerts are sent to **${fleet.monitoring.alertMail}**. Email may also be down during an outage, so write the recipients' phone numbers on the printed copy of this page.`,
        ),
    list(
      ...facts.hubs.map(
        ({ name, platform }) =>
          `Operator of the Hub at ${name} (quotas, images, infrastructure backup): portal \`${platform.portalUrl}\``,
      ),
      "Person who can approve data loss",
      ...fleet.access.groups.map(({ name, purpose }) => markdownText(`${name}: ${purpose}`)),
    ),
    chapter("Durations"),
    text(
      "Values are calculated from the fleet file (predicted), or come from the vendor's documentation. A failover can take longer on busy machines. Use `holdfast lab` and `holdfast simulate` to measure them.",
    ),
    table(["event", "duration", "source"], durations(facts)),
  ];
}

function durations(facts: Facts): readonly (readonly string[])[] {
  const { fleet, hubs, postgresql, mongodb } = facts;
  const { probe, ttlSeconds, provider } = fleet.traffic;
  const seen = verdictMs(fleet);
  return [
    [
      `A failed site is ${provider === "azure-traffic-manager" ? "Degraded in Traffic Manager" : "considered down"}`,
      shown(seen),
      `predicted: ${probe.fall} failed probes, every ${shown(probe.intervalMs)}, with a timeout of ${shown(probe.timeoutMs)}`,
    ],
    [
      "Its address expires in DNS caches",
      shown(seen + ttlSeconds * 1000),
      `predicted: the time above, plus the TTL of ${ttlSeconds} s`,
    ],
    [
      "A recovered site gets traffic again",
      shown(probe.rise * probe.intervalMs + ttlSeconds * 1000),
      `predicted: ${probe.rise} successful probes and the TTL, after it is ready`,
    ],
    ...postgresql.flatMap(({ name, sites, lease, failback, soakMs }) =>
      sites.length < 2
        ? []
        : [
            [
              `${name}: another site can take over`,
              shown(lease.ttlMs),
              `predicted: the lease expires ${shown(lease.ttlMs)} after its last renewal, followed by election and promotion`,
            ],
            [
              `${name}: a disconnected primary stops writing`,
              shown(lease.ttlMs - lease.fenceMarginMs),
              `predicted: the lease minus its margin of ${shown(lease.fenceMarginMs)}, by the primary's own clock`,
            ],
            ...(failback === "automatic"
              ? [
                  [
                    `${name}: the primary returns to ${sites[0] ?? ""} automatically`,
                    shown(soakMs),
                    "predicted: the soak time, after the site has caught up",
                  ],
                ]
              : []),
          ],
    ),
    ...mongodb.map(({ name, electionTimeoutMs }) => [
      `${name}: the members elect a new primary`,
      `${shown(electionTimeoutMs)} and a few seconds`,
      "predicted: the election timeout, plus the election itself",
    ]),
    ...(hubs.length === 0
      ? []
      : [
          ["A VPN gateway is created", "up to 45 minutes", "Microsoft's documentation"],
          ["A cluster is built", "half an hour or more", "Microsoft's documentation (also for the rows below)"],
          ...hubs.map((hub) => [
            `Upgrade at ${hub.name}`,
            upgradeTime(hub),
            `${UPGRADE_MINUTES.min} to ${UPGRADE_MINUTES.max} minutes per machine, one at a time`,
          ]),
          ["A changed quota takes effect", "up to 2 hours", "request it in advance"],
        ]),
    ...fleet.backups.map(({ store, schedule, rehearsal }) => [
      `Backups of ${store} are taken`,
      `\`${schedule}\` UTC`,
      `scheduled${rehearsal === undefined ? ", without test restores" : `; test restore at \`${rehearsal}\` UTC`}. See **Take backups**`,
    ]),
  ];
}

export function decisions(facts: Facts): readonly Block[] {
  const { fleet, hasPipeline } = facts;
  return [
    chapter("Decisions"),
    table(
      ["symptom", "possible cause", "action"],
      [
        [
          "One site is down, users aren't affected",
          "the site or its network has failed",
          "see **A site is lost**. Don't make other changes at the same time",
        ],
        [
          "Only some sites report a site as down",
          "a link is cut",
          "check the link first. A disconnected site recovers automatically",
        ],
        [
          "Writes fail, but the sites are up",
          "there is no majority of votes, or no standby was in sync",
          quorumLossAction(facts),
        ],
        [
          "Everything is down",
          "several sites, DNS, or a shared service have failed",
          "recover one site first. Check shared services: registry, identity provider, certificates",
        ],
        [
          "A change has caused problems",
          "the change",
          `revert it in Git, and ${hasPipeline ? "let the pipeline deploy it" : "render and apply it"}. Don't edit rendered files or objects manually`,
        ],
      ],
    ),
    ...(hasPipeline ? [agentsTable(fleet)] : []),
  ];
}

function quorumLossAction({ postgresql, mongodb }: Facts): string {
  return [
    ...(postgresql.length === 0
      ? []
      : ["check `holdfast status` for sites that don't report and for standbys in sync. Recover one voter first"]),
    ...(mongodb.length === 0
      ? []
      : [
          `${joined(mongodb.map(({ name }) => name))}: check which members are missing, and remove their votes if needed (see **A site is lost**)`,
        ]),
  ].join(". ");
}

function agentsTable(fleet: Fleet): Block {
  return table(
    ["site", "Hub's management endpoints on the Internet", "Kubernetes API on the Internet", "pipeline agents"],
    membersOf(fleet).map(({ name, platform, network: { internet } }) => {
      const hub = platform.kind === "azure-stack-hub";
      const yes = (reached: boolean) => (reached ? "yes" : "no");
      const own = fleet.delivery.selfHostedPools[name];
      return [
        name,
        hub ? yes(internet.management) : "no Hub",
        yes(internet.kubernetesApi),
        own === undefined
          ? "see `pipelines/README.md`"
          : `self-hosted, for endpoints that aren't on the Internet: \`${own}\``,
      ];
    }),
  );
}
