export { helmFamily } from "./files.ts";
export { databaseImages } from "./mirror/database-images.ts";
export { mirrorFiles, ownImages } from "./mirror/mirror-lists.ts";
export { queryRules } from "./monitoring/query-rules.ts";
export type { QueryRule } from "./monitoring/query-rules.ts";
