import type { DesignRule } from "../rule.ts";

export const severalSites: DesignRule = {
  id: "several-sites",
  severity: "error",
  requirements: ["R15", "R18", "R103"],
  asks: "The application runs at two or more sites.",
  why: "With one site, the application is unavailable if that site fails.",
  *check({ sites }) {
    if (sites.length < 2) {
      yield {
        path: ["sites"],
        message: "the application is unavailable if its only site fails",
        hint: "Add a second site, in another data centre.",
      };
    }
  },
};
