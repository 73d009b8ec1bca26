import type { ClusterErrorCode } from "@holdfast/kubernetes";

/** All faults that a simulation can inject. A fault ends after `forMs`, or immediately if it has no duration. */
export type Fault =
  /** Power loss: data that wasn't on disk is lost. `silent`: other servers notice it only after a timeout. */
  | { readonly kind: "site-killed"; readonly site: string; readonly silent: boolean; readonly forMs: number }
  | { readonly kind: "site-frozen"; readonly site: string; readonly forMs: number }
  /** All links of the site fail. */
  | { readonly kind: "site-isolated"; readonly site: string; readonly forMs: number }
  | { readonly kind: "link-cut"; readonly a: string; readonly b: string; readonly forMs: number }
  /** Messages from `a` to `b` are lost, but not in the other direction. */
  | { readonly kind: "link-cut-one-way"; readonly a: string; readonly b: string; readonly forMs: number }
  | {
      readonly kind: "link-flapping";
      readonly a: string;
      readonly b: string;
      readonly everyMs: number;
      readonly forMs: number;
    }
  | {
      readonly kind: "link-slow";
      readonly a: string;
      readonly b: string;
      readonly extraMs: number;
      readonly forMs: number;
    }
  | {
      readonly kind: "link-lossy";
      readonly a: string;
      readonly b: string;
      readonly share: number;
      readonly forMs: number;
    }
  | { readonly kind: "controller-killed"; readonly site: string; readonly forMs: number }
  | { readonly kind: "controller-paused"; readonly site: string; readonly forMs: number }
  /** The controller is paused and replaced, then resumes next to its successor, and finally ends. */
  | {
      readonly kind: "controller-doubled";
      readonly site: string;
      readonly pausedMs: number;
      readonly forMs: number;
    }
  | { readonly kind: "database-killed"; readonly site: string }
  | { readonly kind: "agent-killed"; readonly site: string; readonly forMs: number }
  /** Requests to the agent are delayed and may arrive out of order. */
  | { readonly kind: "agent-slow"; readonly site: string; readonly extraMs: number; readonly forMs: number }
  | { readonly kind: "disk-full"; readonly site: string; readonly forMs: number }
  | { readonly kind: "api-server-down"; readonly voter: string; readonly forMs: number }
  | {
      readonly kind: "api-server-erring";
      readonly voter: string;
      readonly share: number;
      readonly code: ClusterErrorCode;
      readonly forMs: number;
    }
  | { readonly kind: "replies-lost"; readonly voter: string; readonly share: number; readonly forMs: number }
  | { readonly kind: "register-deleted"; readonly voter: string }
  | { readonly kind: "voter-rebuilt"; readonly voter: string }
  | { readonly kind: "voter-restored"; readonly voter: string; readonly backupAgeMs: number }
  | { readonly kind: "calendar-jumps"; readonly site: string; readonly byMs: number }
  | { readonly kind: "clock-drifts"; readonly site: string; readonly rate: number }
  /** An operator requests a switchover at `site`. Not a fault, but it may occur at any time as well. */
  | { readonly kind: "switchover"; readonly site: string; readonly to: string }
  /** An operator forces a failover and accepts data loss. Never chosen at random, because the checks must allow the loss. */
  | { readonly kind: "failover-forced"; readonly to: string };

export type FaultKind = Fault["kind"];

export interface TimedFault {
  readonly atMs: number;
  readonly fault: Fault;
}

export function describeFault({ kind, ...details }: Fault): string {
  const words = Object.entries(details).map(
    ([name, value]) => `${name}=${typeof value === "number" ? Math.round(value * 1000) / 1000 : String(value)}`,
  );
  return `${kind} ${words.join(" ")}`;
}
