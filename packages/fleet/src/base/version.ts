import manifest from "../../package.json" with { type: "json" };

/** Version of everything that holdfast ships: the command, its npm package and its container images. */
export const version: string = manifest.version;
