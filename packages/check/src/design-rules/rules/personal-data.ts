import type { DesignRule } from "../rule.ts";

export const personalData: DesignRule = {
  id: "personal-data",
  severity: "error",
  requirements: ["R4", "R5", "R6"],
  asks: "Personal data stays on premises: no site, backup or monitoring service in a public cloud receives it.",
  why: "Protecting this data is often the reason for running on premises. Once data has been sent to a public cloud, that can't be undone.",
  example: { broken: "personalFields: []", fixed: "personalFields: [raterIp, userIp]" },
  *check({ sites, stores, backups, monitoring }) {
    const personal = new Set(stores.filter((store) => store.personalData).map((store) => store.name));
    if (personal.size === 0) return;
    for (const [index, { name, location }] of sites.entries()) {
      if (location.hosting !== "public-cloud") continue;
      yield {
        path: ["sites", index, "location", "hosting"],
        message: `${name} is in a public cloud, but the application processes personal data`,
        hint: "Run the application on premises. A public cloud may only run the witness. If there is no personal data, set personalData: false.",
      };
    }
    for (const [index, backup] of backups.entries()) {
      for (const [position, target] of backup.external.entries()) {
        if (target.hosting !== "public-cloud" || !personal.has(backup.store)) continue;
        yield {
          path: ["backups", index, "external", position, "hosting"],
          message: `backups of ${backup.store} contain personal data, but ${target.name} is in a public cloud`,
          hint: "Store them at another site, or elsewhere on premises.",
        };
      }
    }
    // Azure Monitor is in public Azure, even if the file sets another `hosting`.
    const leaves =
      monitoring.kind === "azure-monitor" || (monitoring.kind !== "none" && monitoring.hosting === "public-cloud");
    if (leaves && monitoring.personalFields.length === 0) {
      yield {
        path: ["monitoring", "hosting"],
        severity: "warning",
        message: "logs and metrics are sent to a public cloud, and may contain personal data",
        hint: "List the fields to remove under monitoring.personalFields.",
      };
    }
  },
};
