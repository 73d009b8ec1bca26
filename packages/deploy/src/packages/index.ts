export { loadAddon } from "./load-addon.ts";
export { loadPackages } from "./load-packages.ts";
