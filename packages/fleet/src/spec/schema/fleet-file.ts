import * as z from "zod";
import { addons } from "./addons.ts";
import { application } from "./application.ts";
import { assumptions } from "./assumptions.ts";
import { checks } from "./checks.ts";
import { access, backup, delivery, lab, maintenance, monitoring, registry } from "./operations.ts";
import * as s from "./scalars.ts";
import { link, site, witness } from "./sites.ts";
import { store } from "./stores.ts";
import { traffic } from "./traffic.ts";

const API_VERSION = "holdfast.dev/v1alpha1";

const list = <Item extends z.ZodType>(item: Item, description: string) =>
  z.array(item).prefault([]).meta({ description });

/** Schema of the fleet file. `assembleFleet` converts its output to a Fleet. */
export const fleetFile = z
  .strictObject({
    apiVersion: z
      .literal(API_VERSION, { error: `expected ${API_VERSION}` })
      .meta({ description: "Version of this format." }),
    kind: z.literal("Fleet", { error: "expected Fleet" }).meta({ description: "Always Fleet." }),
    metadata: z
      .strictObject({
        name: s.label().meta({ description: "Name of the fleet." }),
        drivers: z
          .array(s.choice(["location", "latency", "bandwidth", "connectivity", "regulation"]))
          .prefault([])
          .meta({ description: "Reasons for running on premises." }),
      })
      .meta({ description: "Name and purpose of the fleet." }),
    objectives: z
      .strictObject({
        availability: s
          .percent()
          .exactOptional()
          .meta({ description: "Minimum availability in a year, for example 99.95%." }),
        rto: s
          .duration()
          .exactOptional()
          .meta({ description: "Recovery time objective: the longest acceptable outage after a site fails." }),
        rpo: s.duration().exactOptional().meta({
          description: "Recovery point objective: the longest period of recent writes that may be lost; 0s for none.",
        }),
      })
      .prefault({})
      .meta({
        id: "Objectives",
        description: "Service level objectives. `holdfast check` compares the design with them.",
      }),
    sites: z
      .array(site)
      .min(1, { error: "expected at least one site" })
      .meta({ description: "Locations that run the application." }),
    witness: witness.exactOptional(),
    links: list(link, "Network connections between the sites and the witness."),
    registry,
    addons: addons.prefault({}),
    application,
    stores: list(store, "Databases of the application."),
    traffic,
    backups: list(backup, "Backups of the stores."),
    monitoring: monitoring.prefault({}),
    delivery: delivery.prefault({}),
    access: access.prefault({}),
    maintenance: maintenance.prefault({}),
    assumptions: assumptions.prefault({}),
    checks: checks.prefault({}),
    lab: lab.prefault({}),
  })
  .meta({
    title: "holdfast fleet file",
    description: "Independent sites that run the same application, and how users reach it.",
  });

export type FleetFile = z.output<typeof fleetFile>;
