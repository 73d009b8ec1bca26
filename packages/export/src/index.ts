export { isInScope, renderFamilies, renderFiles } from "./registry.ts";
export type { RenderScope } from "./registry.ts";
export type { RenderedFile } from "./rendered-file.ts";
