export { markdownText } from "./markdown.ts";
export { shellScript } from "./shell-script.ts";
export type { ShellCall } from "./shell-script.ts";
export { shellQuote } from "./shell.ts";
export { toYaml } from "./yaml.ts";
