export { addressLookup } from "./address-lookup.ts";
export { jsonLog } from "./json-log.ts";
