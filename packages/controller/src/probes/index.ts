export { httpProber } from "./http-prober.ts";
export { tryContact } from "./try-contact.ts";
