import type { Reply } from "./api.ts";

/** The page's connection state. `degraded`: a server responds, but not with the requested data. */
export interface Connection {
  readonly state: "connecting" | "live" | "degraded" | "lost";
  /** The site that responded last. */
  readonly site: string | null;
  /** Number of times that the serving site has changed. */
  readonly moves: number;
  /** Consecutive failed updates. */
  readonly failures: number;
  readonly problem: string;
}

export const connecting: Connection = { state: "connecting", site: null, moves: 0, failures: 0, problem: "" };

/** Updates the connection after a request to the API. */
export function afterPoll(before: Connection, reply: Reply<unknown>): Connection {
  const { state, site, problem } = classify(before, reply);
  const moved = site !== null && before.site !== null && site !== before.site;
  return {
    state,
    site,
    problem,
    moves: before.moves + (moved ? 1 : 0),
    failures: state === "live" ? 0 : before.failures + 1,
  };
}

/** Updates the connection after a rating. The response identifies the site, but doesn't show whether reads work. */
export function afterRating(before: Connection, reply: Reply<unknown>): Connection {
  if (reply.kind === "no-answer" || reply.site === null || reply.site === before.site) return before;
  return { ...before, site: reply.site, moves: before.moves + (before.site === null ? 0 : 1) };
}

function classify(before: Connection, reply: Reply<unknown>): Pick<Connection, "state" | "site" | "problem"> {
  switch (reply.kind) {
    case "ok":
      return { state: "live", site: reply.site, problem: "" };
    case "refused":
      return { state: "degraded", site: reply.site ?? before.site, problem: reply.message };
    case "no-answer":
      return { state: "lost", site: before.site, problem: "no site responds" };
  }
}
