import { formatDuration } from "@holdfast/fleet";
import type { DesignRule } from "../rule.ts";

export const steeringInTime: DesignRule = {
  id: "steering-in-time",
  severity: "warning",
  requirements: ["R31", "R105", "R106"],
  asks: "Users are moved away from a failed site within the RTO, but not because of a single failed probe.",
  why: "A site is considered down after `fall` failed probes, and resolvers cache the old address for `ttl`. Together, this must be less than the RTO.",
  example: { broken: "ttl: 30s", fixed: "ttl: 1s" },
  *check({ traffic, objectives }) {
    const { intervalMs, timeoutMs, fall } = traffic.probe;
    const path = ["traffic", "probe"];
    if (timeoutMs > intervalMs) {
      yield {
        path: [...path, "timeout"],
        message: `probes overlap and detect failures late: each may take ${formatDuration(timeoutMs)}, but the next starts after ${formatDuration(intervalMs)}`,
        hint: `Use timeout: ${formatDuration(intervalMs)} or less.`,
      };
    }
    if (fall === 1) {
      yield {
        path: [...path, "fall"],
        message: "a single lost packet moves all users to another site, because one failed probe is enough",
        hint: "Use fall: 2 or 3.",
      };
    }
    const { rtoMs } = objectives;
    const movedMs = fall * intervalMs + timeoutMs + traffic.ttlSeconds * 1_000;
    if (rtoMs !== undefined && movedMs > rtoMs) {
      yield {
        path,
        message: `users stay at a failed site for ${formatDuration(movedMs)}, but the RTO is ${formatDuration(rtoMs)}: ${fall} probes every ${formatDuration(intervalMs)}, a timeout of ${formatDuration(timeoutMs)}, and DNS answers cached for ${traffic.ttlSeconds}s`,
        hint: "Shorten the probe interval or traffic.ttl.",
        related: [{ path: ["objectives", "rto"], message: "the objective" }],
      };
    }
  },
};
