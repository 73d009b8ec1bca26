import { join } from "node:path";
import type { EventRecorder, Pod, Resource, Service } from "../objects/index.ts";
import type { AddressPool } from "./addresses.ts";
import type { RestartBackoff } from "./container-host.ts";
import type { ImageCommand } from "./image-catalogue.ts";
import type { VolumeSources } from "./volumes.ts";

/** Services that the node provides to its pods. */
export interface NodeServices {
  readonly nodeName: string;
  /** The node's address, shared by pods with hostNetwork. */
  readonly hostIP: string;
  readonly capacity: { readonly cpu: number; readonly memory: number };
  readonly folders: SiteFolders;
  readonly images: Readonly<Record<string, ImageCommand>>;
  readonly addresses: AddressPool;
  readonly pods: Resource<Pod>;
  readonly services: Resource<Service>;
  readonly events: EventRecorder;
  readonly volumeSources: VolumeSources;
  /** The data of a ConfigMap or Secret as text. */
  readonly text: (
    kind: "ConfigMap" | "Secret",
    namespace: string,
    name: string,
  ) => Readonly<Record<string, string>> | undefined;
  /** Default variables for a namespace's containers. The image and the manifest override them. */
  readonly environment: (namespace: string) => Readonly<Record<string, string>>;
  /** Options for every Node.js program, if any. */
  readonly nodeOptions: string | undefined;
  readonly restartBackoff: RestartBackoff;
  readonly now: () => number;
}

/** A site's folders. All its processes have their working directory inside `site`. */
export interface SiteFolders {
  readonly site: string;
  readonly pods: string;
  readonly logs: string;
  /** Folder for persistent volumes, which outlive pods. */
  readonly volumes: string;
  /** Folder with one hosts file per namespace. */
  readonly hosts: string;
}

export function siteFolders(dataDir: string): SiteFolders {
  const below = (name: string): string => join(dataDir, name);
  return { site: dataDir, pods: below("pods"), logs: below("logs"), volumes: below("volumes"), hosts: below("hosts") };
}

export function podFolderName(pod: Pod): string {
  return `${pod.metadata.namespace ?? "default"}_${pod.metadata.name}_${pod.metadata.uid}`;
}
