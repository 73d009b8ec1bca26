/** The fleet file that `holdfast init` writes: two sites, a witness, and every section that a first fleet needs. `check` has no findings for it. */
export function startingFile(name: string): string {
  return `# yaml-language-server: $schema=./fleet.schema.json
# The line above enables completion and help in editors. Create the schema with: holdfast schema > fleet.schema.json
#
# This fleet runs an application at two independent sites. If one fails, the other takes over under the same host name.
# Replace the values with yours, then run: holdfast check holdfast.yaml
apiVersion: holdfast.dev/v1alpha1
kind: Fleet
metadata:
  name: ${name}
  drivers: [regulation] # why it runs on premises: location, latency, bandwidth, connectivity, regulation
# Your service level objectives. \`holdfast check\` compares the design with them.
objectives:
  availability: 99.95%
  rto: 30s # recovery time objective: longest outage after the loss of a site
  rpo: 0s # recovery point objective: most recent writes that may be lost
# Each site runs the whole application. Use at least two, in different data centres.
sites:
  - name: north
    location: { dataCentre: north-1, region: north, country: US }
    platform: { kind: kubernetes } # or azure-stack-hub, see docs/reference/fleet-file.md
    addresses:
      # Public addresses: HTTP for users, and this site's DNS server.
      ingress: 192.0.2.10
      dns: 192.0.2.10
      # Addresses that the other sites and the witness connect to, usually reached through a VPN.
      peering: { ingress: 10.10.0.10:80, kubernetesApi: 10.10.0.11:6443, dataHost: 10.10.0.12 }
    network: { addressSpaces: [10.10.0.0/16] } # replace with your nodes' ranges: the other site's database accepts only these
  - name: south
    location: { dataCentre: south-1, region: south, country: US }
    platform: { kind: kubernetes }
    addresses:
      ingress: 198.51.100.10
      dns: 198.51.100.10
      peering: { ingress: 10.20.0.10:80, kubernetesApi: 10.20.0.11:6443, dataHost: 10.20.0.12 }
    network: { addressSpaces: [10.20.0.0/16] }
# A small cluster at a third location. It votes on which site may accept writes. Without it, neither of two sites can take over alone.
# It runs no application and stores no personal data, so it may be in a public cloud (location.hosting: public-cloud).
witness:
  name: witness
  location: { dataCentre: witness-1, region: west, country: US }
  addresses:
    dns: 203.0.113.10
    peering: { kubernetesApi: 10.30.0.11:6443 }
# Measured latency between sites. It limits how quickly a failed primary can be detected.
links:
  - { between: [north, south], kind: vpn, latency: 5ms, bandwidth: 100Mbps }
  - { between: [north, witness], kind: vpn, latency: 10ms, bandwidth: 100Mbps }
  - { between: [south, witness], kind: vpn, latency: 10ms, bandwidth: 100Mbps }
# Registry with holdfast's own images.
registry:
  server: registry.example
application:
  name: ${name}
  components:
    - name: web
      image: registry.example/web:1.0.0 # use tags that never change, so that all sites run the same version
      ports: [{ name: http, port: 8080 }]
      replicas: 2 # at each site; or { min: 2, max: 10, targetCpu: 70% }
      resources:
        requests: { cpu: 100m, memory: 64Mi }
        limits: { memory: 256Mi }
      probes:
        # Should fail if this site can't serve users (for example, without its database): users are then sent to another site.
        readiness: { path: /healthz, port: http, period: 2s }
        liveness: { path: /livez, port: http, period: 10s }
      configuration:
        SITE_NAME: \${site}
      # Values come from Kubernetes Secrets, never from this file. holdfast creates the Secret \`<store>-app\` for each store.
      secrets:
        - { env: DATABASE_URL, secret: data-app, key: uri }
      connectsTo: [data]
      exposure:
        port: http
        paths: [/]
stores:
  - name: data
    engine: postgresql # or documentdb, for MongoDB's API
    personalData: true # personal data never leaves the premises
    database: app
    owner: app
    sites: [north, south] # in order of preference: the first one starts as primary
    storage: { size: 10Gi }
    durability: replicated # a commit is acknowledged when the other site has it too
    whenAlone: continue # without a standby: continue accepts writes and reports it, block refuses them
# Delegate this DNS zone to all sites. Each answers with the addresses of healthy sites.
traffic:
  zone: app.example
  host: www.app.example
  policy: { kind: priority, order: [north, south] }
  ttl: 5s
  probe: { path: /healthz, interval: 1s, timeout: 1s, fall: 3, rise: 2 }
  tls: { kind: none } # or { kind: secret, secret: web-tls }, { kind: cert-manager, issuer: letsencrypt }
  hostmaster: dns@operations.example # a mailbox outside this zone, which has no mail server
# Full backups. Changes in between are archived continuously, within seconds. See \`holdfast backups\`.
backups:
  - store: data
    schedule: "0 2 * * *" # UTC
    keep: 14
    targets: [south, north] # a backup goes to the first of these that isn't the site where it was taken
    rehearsal: "0 6 * * 0" # restores a backup at another site and reads it, to prove that it works
# Repository with this file and the application, to rebuild a lost site.
delivery:
  repository: { url: https://git.operations.example/app }
`;
}
