import type { Component } from "./application.ts";
import type { Registry } from "./fleet.ts";
import type { PostgresqlStore, Store } from "./stores.ts";
import { ownImage } from "./own-images.ts";

export const MONGODB_GATEWAY_PORT = 27017;

/**
 * Returns the gateway that provides the MongoDB protocol for a store with `engine: documentdb`. It is a component like those of the application, so
 * that it is rendered, deployed and checked in the same way.
 */
export function mongodbGateway(name: string, store: PostgresqlStore, registry: Registry): Component {
  const replicas = 2;
  return {
    name,
    image: ownImage(registry, "holdfast-mongodb-gateway").image,
    args: [],
    ports: [
      { name: "mongodb", containerPort: MONGODB_GATEWAY_PORT, servicePort: MONGODB_GATEWAY_PORT },
      { name: "http", containerPort: 8080, servicePort: 8080 },
    ],
    replicas: { kind: "fixed", count: replicas },
    // A page of a result has up to 16 MB, and needs several times that on its way through the gateway.
    resources: { requests: { cpu: "100m", memory: "96Mi" }, limits: { memory: "1Gi" } },
    probes: {
      readiness: { ...PROBE, path: "/readyz", periodSeconds: 2, failureThreshold: 2 },
      // On a busy node, a restart would abort transactions, and the start itself could outlast a shorter probe.
      liveness: { ...PROBE, path: "/livez", periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6 },
    },
    configuration: {
      SITE_NAME: "${site}",
      // All gateways use the same primary, whose connections are limited.
      DATABASE_CONNECTIONS: String(
        Math.max(5, Math.floor((store.connections ?? 50) / (store.sites.length * replicas))),
      ),
    },
    secrets: [{ env: "DATABASE_URL", secret: `${store.name}-app`, key: "sql-uri" }],
    service: "cluster",
    connectsTo: [store.name],
    terminationGraceSeconds: 15,
    cronJobs: [],
  };
}

/** Name of the component that provides the MongoDB protocol for a store. */
export function gatewayOf(store: Store): string | undefined {
  return store.engine === "postgresql" ? store.mongodbGateway : undefined;
}

const PROBE = { protocol: "http", port: "http", timeoutSeconds: 2, initialDelaySeconds: 0 } as const;
