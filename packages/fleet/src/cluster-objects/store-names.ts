export const POSTGRESQL_PORT = 5432;
export const AGENT_PORT = 8432;
export const MONGODB_PORT = 27017;

/** Names of a store's Services, also documented in spec/stores.ts. */
export const serviceNames = (store: string) => ({
  /** Points to the primary, at any site. The controller manages its EndpointSlice. */
  readWrite: `${store}-rw`,
  /** This site's own server. */
  readOnly: `${store}-ro`,
  peering: `${store}-peering`,
});

/**
 * Returns the name in a server's certificate. Other sites verify it instead of the address, so addresses can change and one site can't impersonate
 * another. `.internal` is never a public domain.
 */
export function serverName(store: string, site: string): string {
  return `${site}.${store}.holdfast.internal`;
}

/** The EndpointSlice of the service `readWrite`. The controller manages it, and the agent may delete it. */
export function primaryEndpoints(store: string): string {
  return `${serviceNames(store).readWrite}-primary`;
}

/** Names of the objects for a store's backups. */
export const backupNames = (store: string) => ({
  /** The workload, its service account and its Secret. */
  workload: `${store}-backup`,
  peering: `${store}-backup-peering`,
  /** A separate server that runs on restored data. */
  restored: `${store}-restored`,
  /** ConfigMap with the status and the latest request (postgres-agent's backup/contract.ts). */
  configMap: `${store}-backups`,
});
/** Port on which the backup program receives backups from other sites. */
export const BACKUP_PORT = 9000;

export const secretNames = (store: string) => ({
  application: `${store}-app`,
  system: `${store}-system`,
  tls: `${store}-tls`,
});

/** Returns the in-cluster DNS names of a Service. */
export function serviceHosts(service: string, namespace: string): readonly string[] {
  return [
    service,
    `${service}.${namespace}`,
    `${service}.${namespace}.svc`,
    `${service}.${namespace}.svc.cluster.local`,
  ];
}
