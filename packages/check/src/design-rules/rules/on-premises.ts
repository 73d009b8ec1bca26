import type { Driver } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

/** Drivers that rule out a public cloud. */
const BINDING: readonly Driver[] = ["regulation", "location"];

export const onPremises: DesignRule = {
  id: "on-premises",
  severity: "warning",
  requirements: ["R4"],
  asks: "All sites are on premises. Only the witness may be in a public cloud.",
  why: "Every site runs the whole application, so your reasons for avoiding a public cloud apply to all of them.",
  *check({ sites, stores, drivers }) {
    if (stores.some((store) => store.personalData)) return; // personal-data reports this case, with more details.
    const binding = drivers.filter((driver) => BINDING.includes(driver));
    for (const [index, { name, location }] of sites.entries()) {
      if (location.hosting !== "public-cloud") continue;
      yield {
        path: ["sites", index, "location", "hosting"],
        severity: binding.length > 0 ? "error" : "warning",
        message:
          binding.length > 0
            ? `${name} is in a public cloud, which contradicts the fleet's drivers: ${binding.join(" and ")}`
            : `${name} is in a public cloud, but every site runs the application`,
        hint: "Move the site on premises, or use this location for the witness.",
        ...(binding.length > 0 ? { related: [{ path: ["metadata", "drivers"], message: "the drivers" }] } : {}),
      };
    }
  },
};
