import { version } from "../base/index.ts";
import type { OwnImageName, Registry } from "./fleet.ts";

export interface OwnImage {
  readonly image: string;
  readonly version: string;
}

/** Returns the name of one of holdfast's own images, with its digest if the fleet file has one. */
export function ownImage({ server, images }: Registry, name: OwnImageName): OwnImage {
  return { image: `${server}/${name}:${images?.[name] ?? version}`, version };
}
