# Sets every optional key that reaches the controllers. Commit 3a9455eb rendered config.json from this file: don't change either.
apiVersion: holdfast.dev/v1alpha1
kind: Fleet
metadata: { name: shop }
objectives: { availability: 99.9%, rto: 30s, rpo: 0s }
sites:
  - name: north
    location: { dataCentre: north-1 }
    platform: { kind: kubernetes }
    addresses:
      ingress: 192.0.2.10
      dns: 192.0.2.11
      peering: { ingress: 10.10.0.10, kubernetesApi: 10.10.0.11, dataHost: 10.10.0.12 }
  - name: south
    location: { dataCentre: south-1 }
    platform: { kind: kubernetes }
    addresses:
      ingress: 198.51.100.10
      dns: 198.51.100.11
      peering: { kubernetesApi: 10.20.0.11, dataHost: 10.20.0.12 }
witness:
  name: middle
  location: { dataCentre: middle-1 }
  platform: { kind: kubernetes }
  addresses:
    peering: { kubernetesApi: 10.30.0.11, dataHost: 10.30.0.12 }
registry: { server: registry.example }
application:
  name: shop
  components:
    - name: web
      image: registry.example/web:1.0.0
      ports: [{ name: http, port: 8080 }]
      resources:
        requests: { cpu: 100m, memory: 64Mi }
        limits: { memory: 256Mi }
      connectsTo: [orders]
      exposure: { port: http, hosts: [www.shop.example, admin.shop.example] }
      cronJobs: [{ name: report, schedule: "0 3 * * *", args: [report] }]
stores:
  - name: orders
    engine: postgresql
    database: orders
    owner: shop
    sites: [south, north]
    storage: { size: 10Gi, className: fast }
    resources:
      requests: { cpu: "1", memory: 1Gi }
      limits: { cpu: "2", memory: 2Gi }
    tls: prefer
    connections: 50
    parameters: { work_mem: 16MB }
    extensions: [pgcrypto]
  - name: carts
    engine: documentdb
    database: carts
    owner: shop
    sites: [north, south]
    storage: { size: 1Gi }
    peeringPort: 5433
  - name: catalogue
    engine: mongodb
    database: catalogue
    storage: { size: 1Gi }
    members: [{ site: north, priority: 2 }, { site: south }, { site: middle, role: arbiter }]
traffic:
  provider: azure-traffic-manager
  azureTrafficManager: { relativeName: shop, resourceGroup: shop-traffic }
  zone: shop.example
  host: www.shop.example
  policy:
    kind: nested
    by: priority
    children:
      - { name: a, policy: { kind: priority, order: [north, south] } }
      - { name: b, policy: { kind: weighted, weights: { north: 3, south: 1 } } }
      - { name: c, policy: { kind: performance } }
      - { name: d, policy: { kind: geographic, regions: { north: [SE] }, world: south } }
      - { name: e, policy: { kind: subnet, subnets: { north: [10.1.0.0/16] }, fallback: south } }
      - { name: f, policy: { kind: multi-value, maxAnswers: 2 } }
  tls:
    kind: cert-manager
    issuer: acme
    solver: { kind: dns-01, email: ops@shop.example, provider: rfc2136, secret: tsig, nameserver: 10.10.0.53 }
