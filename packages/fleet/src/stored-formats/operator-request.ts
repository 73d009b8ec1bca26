/** An operator's request to change the primary: a planned switchover, or a failover that accepts data loss. */
export interface OperatorRequest {
  readonly id: string;
  readonly kind: "switchover" | "failover";
  readonly to: string;
  /** The operator's reason. It is recorded in the lease. */
  readonly reason: string;
  readonly acceptDataLoss?: boolean;
  /** Accept a data loss that exceeds the RPO. */
  readonly beyondRpo?: boolean;
  /** For a switchover: abort open transactions instead of waiting for them. */
  readonly force?: boolean;
  /** ISO 8601, from the operator's clock. */
  readonly at: string;
}

/** The new primary may lack commits that were acknowledged in this period. Wall time, for display. */
export interface PossibleLoss {
  /** Start of the period, if known. */
  readonly since?: string;
  readonly until: string;
}
