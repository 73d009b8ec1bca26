import type { Fleet, Member } from "@holdfast/fleet";
import type { ImageSource, PublishedImage } from "./image-source.ts";

/**
 * A pinned third-party chart. Its values list all images with the tags of `images`, so that the mirrored images are the ones that are pulled,
 * regardless of the chart's defaults.
 */
export interface ChartPin {
  readonly chart: string;
  /** `https://` for an index, `oci://` for a registry. */
  readonly repository: string;
  readonly version: string;
  /** Kubernetes versions that the chart supports or was tested with. */
  readonly kubernetes: string;
  readonly images: Readonly<Record<string, PublishedImage>>;
}

export interface PlatformContext {
  readonly fleet: Fleet;
  readonly member: Member;
  /** Location from which this site pulls an image of the chart. */
  readonly image: (name: string) => ImageSource;
}

/** A chart for a cluster add-on. */
export interface PlatformChart {
  /** Name of the release and of the folder. */
  readonly release: string;
  readonly namespace: string;
  /** One-line description. */
  readonly what: string;
  /** Returns the chart for this cluster; undefined for none. */
  readonly pinAt: (fleet: Fleet, member: Member) => ChartPin | undefined;
  readonly values: (context: PlatformContext) => Readonly<Record<string, unknown>>;
  /** Secret with a self-signed certificate that must exist before the chart's pods. */
  readonly selfSigned?: (fleet: Fleet) => string | undefined;
  /** Additional objects, by file name. */
  readonly manifests?: (context: PlatformContext) => Readonly<Record<string, unknown>>;
  /** Additional values, the same at every site. */
  readonly fleetValues?: (fleet: Fleet) => Readonly<Record<string, unknown>>;
}

/** Returns the pull secrets in the format that most charts use. */
export function pullSecretNames({ registry }: Fleet): readonly { readonly name: string }[] {
  return registry.pullSecret === undefined ? [] : [{ name: registry.pullSecret }];
}

/** `{ imagePullSecrets: [...] }`, with the chart's key for it; empty without a pull secret. */
export function pullSecretValues(fleet: Fleet, key = "imagePullSecrets"): Readonly<Record<string, unknown>> {
  return fleet.registry.pullSecret === undefined ? {} : { [key]: pullSecretNames(fleet) };
}

/** `repository` and `tag`, the format of most charts. */
export function repositoryAndTag({ registry, path, tag }: ImageSource) {
  return { repository: `${registry}/${path}`, tag };
}

/** `registry`, `repository` and `tag`, the format of the other charts. */
export function registryAndTag({ registry, path, tag }: ImageSource) {
  return { registry, repository: path, tag };
}
