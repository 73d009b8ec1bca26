import * as z from "zod";
import { path } from "./packages.ts";
import * as s from "./scalars.ts";

export const addons = z
  .strictObject({
    install: z
      .array(
        s.choice([
          "ingress-controller",
          "cert-manager",
          "metrics-server",
          "monitoring",
          "kured",
          "external-secrets",
          "database-operators",
        ]),
      )
      .prefault([])
      .meta({
        description:
          "Add-ons that `holdfast apply` installs at each site that needs them, from pinned Helm charts. Everything else must already be installed; `holdfast doctor` checks it.",
      }),
    charts: path("a folder").exactOptional().meta({
      description:
        "Folder with the chart archives, relative to the fleet file, for sites without access to a chart repository. Default: the vendors' repositories, or `registry.charts` for sites that can't reach them.",
    }),
  })
  .meta({ id: "Addons", description: "Cluster add-ons that the application needs." });
