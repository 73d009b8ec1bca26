import type { DatabaseControl, Log } from "@holdfast/controller/ports";
import type { SiteName } from "@holdfast/fleet";
import type { Clock, Random } from "@holdfast/fleet/base";
import type { OperatorRequest } from "@holdfast/fleet/stored-formats";
import type { PeerClusters } from "@holdfast/kubernetes";

/** Program that runs at a site: usually the production store reconciler. It starts and stops with its pod. */
export interface SiteProgram {
  /** Runs until the signal aborts. A rejection is a bug in the program and counts as a violation. */
  run(signal: AbortSignal): Promise<void>;
  /** Handles an operator request. Absent if the program supports none. */
  operate?(request: OperatorRequest): void;
}

/** The program's external dependencies. Each start gets new ones. The ports of a killed pod never respond. */
export interface SitePorts {
  /** Clock of this site. It drifts, its wall time jumps, and its timers stop while the site is frozen. */
  readonly clock: Clock;
  readonly random: Random;
  /** Clients for the API servers of all voters. */
  readonly peers: PeerClusters;
  /** This site's own database. */
  readonly database: DatabaseControl;
  /** Writes to the transcript. */
  readonly log: Log;
}

export type StartSite = (site: SiteName, ports: SitePorts) => SiteProgram;
