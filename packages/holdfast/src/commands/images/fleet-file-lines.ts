import { stringify } from "yaml";

export interface PushedImage {
  readonly name: string;
  readonly version: string;
  readonly digest: string;
}

/** Lines for the fleet file that pin the images by digest, so that clusters keep running them if a tag changes. */
export function fleetFileLines(server: string, pushed: readonly PushedImage[]): string {
  const own = pushed.filter(({ name }) => name.startsWith("holdfast-"));
  const images = Object.fromEntries(own.map(({ name, version, digest }) => [name, `${version}@${digest}`]));
  const sample = pushed.filter((image) => !own.includes(image));
  return (
    (own.length === 0 ? "" : stringify({ registry: { server, images } }, { lineWidth: 0 })) +
    sample.map(({ name, version, digest }) => `# ${name}: image: ${server}/${name}:${version}@${digest}\n`).join("")
  );
}
