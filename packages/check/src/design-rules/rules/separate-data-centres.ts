import type { DesignRule } from "../rule.ts";

export const separateDataCentres: DesignRule = {
  id: "separate-data-centres",
  severity: "warning",
  requirements: ["R16", "R104"],
  asks: "Sites and the witness are in different data centres.",
  why: "A fire, flood or power cut affects everything in a building.",
  *check({ sites, witness }) {
    const places = [
      ...sites.map((site, index) => ({ site, path: ["sites", index, "location", "dataCentre"] })),
      ...(witness === undefined ? [] : [{ site: witness, path: ["witness", "location", "dataCentre"] }]),
    ];
    for (const [index, { site, path }] of places.entries()) {
      const earlier = places
        .slice(0, index)
        .find((place) => place.site.location.dataCentre === site.location.dataCentre);
      if (earlier !== undefined) {
        yield {
          path,
          message: `${site.name} and ${earlier.site.name} are in the same data centre, so one event can stop both`,
          hint: "Move one of them. If they are in different buildings, use different names for their data centres.",
          related: [{ path: earlier.path, message: `the data centre of ${earlier.site.name}` }],
        };
      }
    }
  },
};
