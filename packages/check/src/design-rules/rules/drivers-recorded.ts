import type { DesignRule } from "../rule.ts";

export const driversRecorded: DesignRule = {
  id: "drivers-recorded",
  severity: "advice",
  requirements: ["R3"],
  asks: "The file documents why the application runs on premises: location, latency, bandwidth, connectivity or regulation.",
  why: "Later decisions depend on the reason. For example, without knowing about a regulation, someone might move backups to a public cloud.",
  example: { broken: "drivers: []", fixed: "drivers: [regulation, location]" },
  *check({ drivers }) {
    if (drivers.length > 0) return;
    yield {
      path: ["metadata", "drivers"],
      message: "the reason for running on premises isn't documented",
      hint: "Add to metadata: drivers: [...], with one or more of location, latency, bandwidth, connectivity and regulation.",
    };
  },
};
