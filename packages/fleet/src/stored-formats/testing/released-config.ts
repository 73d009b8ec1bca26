import { readFileSync } from "node:fs";

/** A fleet file that sets every optional field of `config.json`. */
export const releasedFleetFile = readFileSync(new URL("../testdata/holdfast.yaml", import.meta.url), "utf8");

/** The `config.json` that commit 3a9455eb rendered from that file for the site `north`. */
export const releasedConfig = readFileSync(new URL("../testdata/config.json", import.meta.url), "utf8");
