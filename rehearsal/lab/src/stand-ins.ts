import { gatewayOf } from "@holdfast/fleet";
import type { Component, Fleet, MongodbStore, Probe, Store } from "@holdfast/fleet";
import { findImage } from "@holdfast/pocket-cluster";
import type { ImageCommand } from "@holdfast/pocket-cluster";
import { publishedPort } from "./network-plan.ts";

/** Image that the lab runs for components without a local program (rehearsal/stand-in). */
export const STAND_IN_IMAGE = "holdfast-stand-in";

export interface RunnableFleet {
  readonly fleet: Fleet;
  /** Messages that explain how the lab differs from the fleet file. */
  readonly notices: readonly string[];
}

interface Available {
  readonly images: Readonly<Record<string, ImageCommand>>;
  readonly mongod: boolean;
}

/**
 * Adapts a fleet to run on this machine. Components without a local program are replaced by a placeholder page, and MongoDB stores by one server,
 * or none if `mongod` is missing.
 */
export function makeRunnable(fleet: Fleet, { images, mongod }: Available): RunnableFleet {
  const runs = (store: Store): boolean => store.engine === "postgresql" || mongod;
  const missing = new Set(fleet.stores.filter((store) => !runs(store)).map(({ name }) => name));
  const needsStandIn = ({ image, connectsTo }: Component): boolean =>
    findImage(images, image) === undefined || connectsTo.some((name) => missing.has(name));
  const replaced = fleet.application.components.filter(needsStandIn);
  const components = fleet.application.components.map((component) =>
    replaced.includes(component) ? standInFor(component, fleet, missing) : component,
  );
  return {
    fleet: {
      ...fleet,
      application: { ...fleet.application, components },
      stores: fleet.stores.filter(runs).map((store) => (store.engine === "mongodb" ? oneMember(store) : store)),
      backups: fleet.backups.filter(({ store }) => !missing.has(store)),
    },
    notices: [
      ...fleet.stores.filter(({ engine }) => engine === "mongodb").map(({ name }) => mongodbNotice(name, mongod)),
      ...(replaced.length === 0
        ? []
        : [
            `a placeholder page runs for ${replaced.map(({ name }) => name).join(", ")}, so changes to its code have no effect here; to run your own program, set its command under lab.images`,
          ]),
      ...(fleet.addons.install.length === 0
        ? []
        : ["the fleet's add-ons aren't installed, because the lab has its own ingress"]),
    ],
  };
}

function mongodbNotice(name: string, mongod: boolean): string {
  return mongod
    ? `${name} is a single mongod without TLS, not a replica set`
    : `${name} doesn't run, because there is no mongod on the PATH; to include it, install MongoDB Community Server`;
}

function oneMember(store: MongodbStore): MongodbStore {
  return { ...store, members: store.members.filter(({ role }) => role === "data").slice(0, 1) };
}

function standInFor(component: Component, { stores, traffic }: Fleet, missing: ReadonlySet<string>): Component {
  // Only root may use ports below 1024. Services and probes refer to ports by name, so the number can be changed.
  const ports = component.ports.map((port) => ({ ...port, containerPort: publishedPort(port.containerPort) }));
  const usesGateway = (store: Store): boolean => component.connectsTo.includes(gatewayOf(store) ?? "");
  const used = stores.filter((store) => component.connectsTo.includes(store.name) || usesGateway(store));
  const variableOf = (store: Store): string => `STAND_IN_STORE_${used.indexOf(store)}`;
  const probes = Object.values(component.probes) as readonly Probe[];
  const standIn = {
    component: component.name,
    site: "${site}",
    ports: ports.map(({ containerPort }) => containerPort),
    probePaths: [traffic.probe.path, ...probes.flatMap(({ path = [] }) => path)],
    stores: used.map((store) => ({
      name: store.name,
      engine: usesGateway(store) ? "mongodb" : store.engine,
      ...(missing.has(store.name) ? {} : { variable: variableOf(store) }),
    })),
  };
  const { migration: _migration, ...rest } = component;
  return {
    ...rest,
    cronJobs: [],
    image: STAND_IN_IMAGE,
    args: [],
    ports,
    // One replica is enough to show a page, and a fleet may have many components.
    replicas: { kind: "fixed", count: 1 },
    configuration: { STAND_IN: JSON.stringify(standIn) },
    secrets: used
      .filter(({ name }) => !missing.has(name))
      .map((store) => ({ env: variableOf(store), secret: `${store.name}-app`, key: "uri" })),
    connectsTo: component.connectsTo.filter((name) => !missing.has(name)),
  };
}
