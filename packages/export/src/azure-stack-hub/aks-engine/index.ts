export { aksEngineFamily } from "./files.ts";
export { nodeProxyImage } from "./proxy.ts";
export { buildApiModel } from "./api-model/build-api-model.ts";
export { checkApiModel } from "./api-model/check-api-model.ts";
