/** Passed by the lab in the variable STAND_IN, as JSON. */
export interface Configuration {
  readonly component: string;
  readonly site: string;
  /** HTTP ports. */
  readonly ports: readonly number[];
  /** Paths of probes, which are requested many times a second. */
  readonly probePaths: readonly string[];
  readonly stores: readonly StoreConfiguration[];
}

export interface StoreConfiguration {
  readonly name: string;
  readonly engine: "postgresql" | "mongodb";
  /** Environment variable with the connection string. Undefined if the lab can't run this store. */
  readonly variable?: string;
}
