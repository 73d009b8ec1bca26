import type { IncomingHttpHeaders } from "node:http";
import type { Authorizer, ServiceAccountTokens, User } from "./access/index.ts";
import type { ApiExtensions } from "./contract.ts";
import type { Accepted } from "./negotiation.ts";
import type { ObjectStore, ResourceType } from "../store/index.ts";
import type { ResourceTarget } from "./target.ts";

/** An authenticated request. */
export interface Call {
  readonly method: string;
  readonly path: string;
  readonly query: URLSearchParams;
  readonly headers: IncomingHttpHeaders;
  readonly accepted: Accepted;
  readonly user: User;
  /** Reads the whole body, once. */
  readonly body: () => Promise<Buffer>;
}

/** Dependencies that all handlers share. */
export interface Cluster {
  readonly store: ObjectStore;
  readonly authorizer: Authorizer;
  readonly tokens: ServiceAccountTokens;
  readonly extensions: ApiExtensions;
  readonly now: () => number;
  /** `host:port`, as reported by discovery. */
  readonly serverAddress: () => string;
  /** Aborts when the server closes, which ends all streams. */
  readonly closing: AbortSignal;
}

/** A resource that is computed instead of stored, such as reviews and metrics. `type.verbs` lists the supported operations. */
export interface ComputedResource {
  readonly type: ResourceType;
  readonly create?: (call: Call, target: ResourceTarget, body: unknown) => object;
  readonly get?: (target: ResourceTarget) => object;
  readonly list?: (target: ResourceTarget, query: URLSearchParams) => object;
}
