import type { Component } from "../application.ts";
import type { Fleet } from "../fleet.ts";
import { primaryStoreOf } from "../primary-store.ts";
import { longestGapMs } from "../schedule.ts";
import { isIpv4 } from "../addresses.ts";
import { isInZone } from "../exposure.ts";
import { cpuMillicores, quantityBytes } from "../units.ts";
import type { Contradiction } from "./contradiction.ts";

const PLACEHOLDER = /\$\{([^}]*)\}/g;

export function checkApplication(fleet: Fleet): Contradiction[] {
  const { application } = fleet;
  const at = (index: number, ...rest: (string | number)[]) => ["application", "components", index, ...rest];
  return [
    ...checkPresence(application),
    ...application.components.flatMap((component, index) => {
      const here = (...rest: (string | number)[]) => at(index, ...rest);
      return [
        ...checkSize(component, here),
        ...checkPorts(component, here),
        ...checkEnvironment(component, here),
        ...checkCronJobs(fleet, component, here),
      ];
    }),
    ...checkPaths(application.components, at),
    ...checkExposures(fleet, at),
    ...checkOpenPorts(fleet, at),
  ];
}

function* checkPresence({ components, packages }: Fleet["application"]): Iterable<Contradiction> {
  if (components.length > 0 || packages.length > 0) return;
  yield {
    path: ["application"],
    part: "key",
    message: "the application has neither components nor packages",
    hint: "Add containers under `components`, or a Helm chart, a Kustomize folder or manifests under `packages`.",
  };
}

type At = (index: number, ...rest: (string | number)[]) => Contradiction["path"];
type Here = (...rest: (string | number)[]) => (string | number)[];

function* checkSize({ replicas, resources }: Component, here: Here): Iterable<Contradiction> {
  if (replicas.kind === "autoscaled" && replicas.min > replicas.max) {
    yield {
      path: here("replicas", "min"),
      message: `the minimum number of replicas, ${replicas.min}, is greater than the maximum, ${replicas.max}`,
    };
  }
  yield* checkResources(resources, here("resources"));
}

export function* checkResources(
  { requests, limits }: Component["resources"],
  path: readonly (string | number)[],
): Iterable<Contradiction> {
  if (limits.cpu !== undefined && cpuMillicores(requests.cpu) > cpuMillicores(limits.cpu)) {
    yield aboveLimit([...path, "requests", "cpu"], [...path, "limits", "cpu"], "CPU");
  }
  if (quantityBytes(requests.memory) > quantityBytes(limits.memory)) {
    yield aboveLimit([...path, "requests", "memory"], [...path, "limits", "memory"], "memory");
  }
}

function aboveLimit(path: Contradiction["path"], limit: Contradiction["path"], what: string): Contradiction {
  return {
    path,
    message: `the request for ${what} is greater than the limit`,
    hint: "Lower the request, or raise the limit.",
    other: { path: limit, message: "the limit" },
  };
}

function* checkPorts({ ports }: Component, here: Here): Iterable<Contradiction> {
  for (const [index, port] of ports.entries()) {
    const earlier = ports.findIndex(
      (other) => other.servicePort === port.servicePort || other.containerPort === port.containerPort,
    );
    if (earlier < index) {
      yield {
        path: here("ports", index),
        message: "two ports of the component have the same number",
        other: { path: here("ports", earlier), message: "the other port" },
      };
    }
  }
}

function* checkEnvironment({ configuration, secrets }: Component, here: Here): Iterable<Contradiction> {
  for (const [name, value] of Object.entries(configuration)) {
    const unknown = [...value.matchAll(PLACEHOLDER)].find(([, placeholder]) => placeholder !== "site");
    if (unknown !== undefined) {
      yield {
        path: here("configuration", name),
        message: "only the placeholder ${site} is supported",
        hint: "Use ${site}, or remove ${...}.",
      };
    }
  }
  for (const [index, { env }] of secrets.entries()) {
    if (env in configuration) {
      yield {
        path: here("secrets", index, "env"),
        message: `the variable ${env} is set twice`,
        other: { path: here("configuration", env), message: "also set here" },
      };
    }
    const earlier = secrets.findIndex((other) => other.env === env);
    if (earlier < index) {
      yield {
        path: here("secrets", index, "env"),
        message: `the variable ${env} is set twice`,
        other: { path: here("secrets", earlier, "env"), message: "also set here" },
      };
    }
  }
}

function* checkCronJobs(fleet: Fleet, component: Component, here: Here): Iterable<Contradiction> {
  for (const [index, { name, schedule, sites }] of component.cronJobs.entries()) {
    if (longestGapMs(schedule) === undefined) {
      yield {
        path: here("cronJobs", index, "schedule"),
        message: `${name} never runs, because its schedule matches no date`,
      };
    }
    if (sites === "primary" && primaryStoreOf(fleet, component) === undefined) {
      yield {
        path: here("cronJobs", index),
        message: `${name} can't follow a primary, because ${component.name} connects to no PostgreSQL store of the fleet`,
        hint: "Set a site, for example sites: [NAME], or use sites: all to run it at every site.",
      };
    }
  }
}

/** Components may share a host, but each path can only lead to one of them. */
function* checkPaths(components: readonly Component[], at: At): Iterable<Contradiction> {
  const first = new Map<string, Contradiction["path"]>();
  for (const [index, { exposure }] of components.entries()) {
    for (const host of exposure?.hosts ?? []) {
      for (const [position, { path, match }] of (exposure?.paths ?? []).entries()) {
        const key = `${host} ${match} ${path}`;
        const place = at(index, "exposure", "paths", position);
        const earlier = first.get(key);
        if (earlier === undefined) first.set(key, place);
        else
          yield {
            path: place,
            message: `the path ${path} of ${host} is used by two components`,
            other: { path: earlier, message: "also here" },
          };
      }
    }
  }
}

function* checkExposures({ application, traffic }: Fleet, at: At): Iterable<Contradiction> {
  const { zone, tls, ingressController } = traffic;
  for (const [index, { exposure }] of application.components.entries()) {
    const outside = (exposure?.hosts ?? []).findIndex((host) => host !== traffic.host && !isInZone(host, zone));
    if (outside >= 0) {
      yield {
        path: at(index, "exposure", "hosts", outside),
        message: `the host is outside the zone ${zone}`,
        hint: `The sites serve only their own zone. Use a name such as api.${zone}.`,
        other: { path: ["traffic", "zone"], message: "the zone" },
      };
    }
    if (exposure?.protocol === "grpc" && tls.kind === "none" && ingressController !== "traefik") {
      yield {
        path: at(index, "exposure", "protocol"),
        message: "NGINX supports gRPC only with TLS",
        hint: "Configure a certificate in traffic.tls, or use ingressController: traefik.",
        other: { path: ["traffic", "tls"], message: "TLS is disabled here" },
      };
    }
  }
}

/** Ports that bypass the ingress controller share its address. The DNS server may use that address, too. */
function* checkOpenPorts({ application, sites }: Fleet, at: At): Iterable<Contradiction> {
  const taken = new Map<number, string>([80, 443].map((port) => [port, "the ingress controller"]));
  if (sites.some(({ addresses: { dns, ingress } }) => dns !== undefined && dns.host === ingress?.host))
    taken.set(53, "the DNS server");
  for (const [index, { name, ports, exposure }] of application.components.entries()) {
    if (exposure?.protocol !== "tcp") continue;
    const port = ports.find((each) => each.name === exposure.port)?.servicePort ?? 0;
    const owner = taken.get(port);
    taken.set(port, name);
    if (owner !== undefined) {
      yield {
        path: at(index, "exposure", "port"),
        message: `port ${port} of the sites' ingress address is already used by ${owner}`,
        hint: "Use a different servicePort.",
      };
    }
    const named = sites.findIndex(({ addresses: { ingress } }) => ingress !== undefined && !isIpv4(ingress.host));
    if (named >= 0) {
      yield {
        path: at(index, "exposure", "protocol"),
        message: `${sites[named]?.name ?? ""} has a host name as its ingress address, which a second load balancer can't share`,
        hint: "Set the site's addresses.ingress to an IPv4 address, or use service: load-balancer.",
        other: { path: ["sites", named, "addresses", "ingress"], message: "the host name" },
      };
    }
  }
}
