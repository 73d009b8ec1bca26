export type * from "./api-server.ts";
export * from "./cluster.ts";
export type * from "./deployment-target.ts";
export type * from "./peer-clusters.ts";
