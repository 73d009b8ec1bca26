import {
  chartsAt,
  hostOf,
  mirroredImage,
  operatedStores,
  platformCharts,
  publishedName,
  reaches,
} from "@holdfast/deploy/add-ons";
import type { ChartPin, PublishedImage } from "@holdfast/deploy/add-ons";
import { controllerImage, mongodbImage, postgresImage } from "@holdfast/deploy/manifests";
import { membersOf } from "@holdfast/fleet";
import type { Fleet, Member } from "@holdfast/fleet";
import { nodeProxyImage } from "../../azure-stack-hub/aks-engine/index.ts";
import type { RenderedFile } from "../../rendered-file.ts";
import { databaseImages } from "./database-images.ts";
import mirrorScript from "./mirror.sh" with { type: "text" };

/** Images and charts to copy to the fleet's own registry, for sites that can't reach the publishers (R7, R60, R61, R138). */
export function mirrorFiles(fleet: Fleet): readonly RenderedFile[] {
  const members = membersOf(fleet);
  const images = new Map<string, string>();
  const charts = new Map<string, string>();
  const addImage = (member: Member, image: PublishedImage): void => {
    if (!reaches(member, "images", image.host)) images.set(publishedName(image), mirroredImage(fleet, image));
  };
  for (const member of members) {
    for (const pin of pinsAt(fleet, member)) {
      for (const image of Object.values(pin.images)) addImage(member, image);
      if (!reaches(member, "charts", hostOf(pin.repository)))
        charts.set(`${pin.repository} ${pin.chart} ${pin.version}`, chartsAt(fleet));
    }
    for (const image of databaseImagesAt(fleet, member)) addImage(member, image);
  }
  // The family `kubernetes` always pulls MongoDB from the fleet's registry.
  if (fleet.stores.some(({ engine }) => engine === "mongodb")) {
    const { image, version } = mongodbImage(fleet.registry);
    images.set(`docker.io/library/mongo:${version}`, image);
  }
  const proxied = nodeProxyImage(fleet);
  if (proxied !== undefined) images.set(proxied.source, proxied.image);
  if (images.size === 0 && charts.size === 0) return [];
  return [
    { path: "IMAGES.txt", content: imageList(fleet, images) },
    { path: "CHARTS.txt", content: list("# repository, chart, version, target", charts) },
    { path: "mirror.sh", content: mirrorScript, executable: true },
  ];
}

function pinsAt(fleet: Fleet, member: Member): readonly ChartPin[] {
  return platformCharts.flatMap(({ pinAt }) => pinAt(fleet, member) ?? []);
}

function databaseImagesAt(fleet: Fleet, member: Member): readonly PublishedImage[] {
  const { postgresql, mongodb, mongodbBackup, kubectl } = databaseImages;
  return operatedStores(fleet, member).flatMap(({ engine }): readonly PublishedImage[] =>
    engine === "postgresql" ? [postgresql, kubectl] : [mongodb, mongodbBackup, kubectl],
  );
}

/** Unpublished images of holdfast and of the application, which users build from source (`images/` of our repository). */
export function ownImages({ registry, application, stores }: Fleet): readonly string[] {
  const own = [
    ...application.components.map(({ image }) => image),
    controllerImage(registry).image,
    ...stores.flatMap((store) => (store.engine === "postgresql" ? [postgresImage(registry, store).image] : [])),
  ];
  return [...new Set(own)].sort();
}

function imageList(fleet: Fleet, images: ReadonlyMap<string, string>): string {
  const head = [
    "# image, target. These images aren't published, so mirror.sh doesn't copy them. Build and push them before the first deployment:",
    "# see images/README.md in holdfast's repository for holdfast's images and the sample's. Build your application's images as usual.",
    ...ownImages(fleet).map((image) => `#   ${image}`),
  ];
  return list(head.join("\n"), images);
}

function list(head: string, lines: ReadonlyMap<string, string>): string {
  const sorted = [...lines].sort(([a], [b]) => (a < b ? -1 : 1));
  return `${head}\n${sorted.map(([source, target]) => `${source} ${target}\n`).join("")}`;
}
