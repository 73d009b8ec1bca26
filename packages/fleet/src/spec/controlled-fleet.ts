import type { Fleet, Site } from "./fleet.ts";

/** The fields of a site or witness that controllers use. */
export type ControlledMember = Pick<Site, "name" | "addresses">;

/** The part of the fleet that controllers use. Everything else can change without updating them. */
export interface ControlledFleet extends Pick<Fleet, "name" | "objectives" | "stores" | "traffic"> {
  readonly sites: readonly ControlledMember[];
  readonly witness?: ControlledMember;
  readonly application: Pick<Fleet["application"], "namespace"> & {
    /** Stores whose primary determines where cron jobs run. Undefined if there are none. */
    readonly cronJobStores?: readonly string[];
  };
}
