import { SERVICE_NAME_LABEL } from "../../objects/index.ts";
import type { EndpointSlice, Resource, Service, ServicePort } from "../../objects/index.ts";

/** An endpoint of a Service. */
export interface Target {
  readonly address: string;
  readonly port: number;
}

/** The endpoints that get new connections. */
export type Targets = readonly Target[];

/** Tracks the cluster's Services and their endpoints across all EndpointSlices. */
export class ServiceTable {
  readonly #services: Resource<Service>;
  readonly #slices = new Map<string, Map<string, EndpointSlice>>();
  readonly #listeners: (() => void)[] = [];
  readonly #stops: readonly (() => void)[];
  #scheduled: NodeJS.Immediate | undefined;

  constructor(services: Resource<Service>, slices: Resource<EndpointSlice>) {
    this.#services = services;
    this.#stops = [
      services.watch(() => this.#changed()),
      slices.watch((type, slice) => {
        this.#keep(type, slice);
        this.#changed();
      }),
    ];
  }

  /** Calls the listener after changes, at most once per event loop turn. */
  onChange(listener: () => void): void {
    this.#listeners.push(listener);
    listener();
  }

  services(): readonly Service[] {
    return this.#services.list();
  }

  service(namespace: string, name: string): Service | undefined {
    return this.#services.get(namespace, name);
  }

  slices(): readonly EndpointSlice[] {
    return [...this.#slices.values()].flatMap((slices) => [...slices.values()]);
  }

  /** Returns the ready endpoints of a Service port. Like kube-proxy, falls back to terminating endpoints that are still serving. */
  targets(service: Service, port: ServicePort): Targets {
    const found = [...(this.#slices.get(keyOf(service.metadata.namespace, service.metadata.name))?.values() ?? [])]
      .filter(({ addressType }) => addressType === "IPv4")
      .flatMap((slice) => {
        const ports = (slice.ports ?? []).filter(
          (each) => (each.name ?? "") === (port.name ?? "") && (each.protocol ?? "TCP") === (port.protocol ?? "TCP"),
        );
        return (slice.endpoints ?? []).flatMap(({ addresses, conditions }) =>
          addresses.flatMap((address) =>
            ports.flatMap((each) => (each.port === undefined ? [] : [{ address, port: each.port, conditions }])),
          ),
        );
      });
    const ready = found.filter(({ conditions }) => conditions?.ready !== false);
    return ready.length > 0
      ? ready
      : found.filter(({ conditions }) => conditions?.serving === true && conditions.terminating === true);
  }

  stop(): void {
    for (const stop of this.#stops) stop();
    if (this.#scheduled !== undefined) clearImmediate(this.#scheduled);
  }

  #keep(type: "ADDED" | "MODIFIED" | "DELETED", slice: EndpointSlice): void {
    const { namespace, name, labels } = slice.metadata;
    const id = keyOf(namespace, name);
    for (const [key, group] of this.#slices) if (group.delete(id) && group.size === 0) this.#slices.delete(key);
    const service = labels?.[SERVICE_NAME_LABEL];
    if (type === "DELETED" || service === undefined) return;
    const key = keyOf(namespace, service);
    const group = this.#slices.get(key) ?? new Map<string, EndpointSlice>();
    this.#slices.set(key, group.set(id, slice));
  }

  #changed(): void {
    this.#scheduled ??= setImmediate(() => {
      this.#scheduled = undefined;
      for (const listener of this.#listeners) listener();
    });
  }
}

function keyOf(namespace: string | undefined, name: string): string {
  return `${namespace ?? ""}/${name}`;
}
