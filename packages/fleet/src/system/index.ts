export { realClock, realRandom } from "./clock.ts";
export { makeFolder } from "./make-folder.ts";
