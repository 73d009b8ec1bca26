export { kubernetesFamily } from "./files.ts";
