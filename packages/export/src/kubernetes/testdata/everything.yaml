# What the examples do not use: a golden test, not a fleet to copy.
apiVersion: holdfast.dev/v1alpha1
kind: Fleet
metadata: { name: shop }
sites:
  - name: north
    location: { dataCentre: north-1 }
    platform: { kind: kubernetes }
    network: { addressSpaces: [10.10.0.0/16] }
    addresses:
      ingress: north.example:8443
      dns: 192.0.2.10
      peering: { ingress: 10.10.0.10:443, kubernetesApi: 10.10.0.11:6443, dataHost: data.north.example }
  - name: south
    location: { dataCentre: south-1 }
    platform: { kind: kubernetes }
    network: { addressSpaces: [10.20.0.0/16] }
    addresses:
      ingress: 198.51.100.10
      peering: { ingress: 10.20.0.10:443, kubernetesApi: 10.20.0.11:6443, dataHost: 10.20.0.12 }
witness:
  name: middle
  location: { dataCentre: middle-1 }
  platform: { kind: kubernetes }
  addresses:
    peering: { kubernetesApi: 10.30.0.11:6443, dataHost: 10.30.0.12 }
addons:
  install: [metrics-server, external-secrets, ingress-controller, cert-manager, monitoring, kured, database-operators]
  charts: charts
registry: { server: registry.example, pullSecret: registry-login }
application:
  name: shop
  components:
    - name: web
      image: registry.example/web@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef
      args: ["--listen", ":8080"]
      ports: [{ name: http, port: 8080, servicePort: 80 }, { name: metrics, port: 9090 }]
      replicas: { min: 2, max: 6, targetCpu: 60% }
      resources: { requests: { cpu: 250m, memory: 64Mi }, limits: { cpu: "1", memory: 256Mi } }
      probes: { startup: { path: /started, port: metrics, failureThreshold: 30, period: 1s } }
      configuration:
        GREETING: "Hello from ${site}\nand good-bye from ${site}\n"
        FLAG: on
        LIMIT: 100
      connectsTo: [worker, queue, orders, catalogue]
      exposure: { port: http, hosts: [www.shop.example, shop.example], paths: [/, { path: /exact, match: exact }] }
      terminationGrace: 60s
    - name: queue
      image: registry.example/queue:3
      ports: [{ name: amqp, port: 5672 }]
      replicas: 1
      service: load-balancer
      resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { memory: 128Mi } }
      secrets: [{ env: COOKIE, secret: queue-cookie, key: cookie }]
    - name: prices
      image: registry.example/prices:1.0.0
      ports: [{ name: grpc, port: 9000 }]
      resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { memory: 128Mi } }
      probes: { readiness: { protocol: grpc, port: grpc }, liveness: { protocol: tcp, port: grpc } }
      exposure: { port: grpc, protocol: grpc, hosts: [prices.shop.example] }
    - name: worker
      image: registry.example/worker:2.1
      replicas: 3
      resources: { requests: { cpu: 100m, memory: 64Mi }, limits: { memory: 128Mi } }
      connectsTo: [queue, orders]
      terminationGrace: 0s
      configuration: { REGION: "${site}" }
      secrets: [{ env: ORDERS, secret: orders-app, key: uri }]
      migration: { command: [/app/migrate], args: [--all] }
      cronJobs:
        - { name: invoices, schedule: "0 6 * * 1-5", timeZone: Europe/Berlin, args: [invoices] }
        - { name: clean-up, schedule: "*/15 * * * *", args: [clean-up], sites: all }
        - { name: report, schedule: "30 2 1 * *", command: [/app/report], sites: [south] }
stores:
  - name: orders
    engine: postgresql
    database: orders
    owner: shop
    sites: [south, north]
    storage: { size: 10Gi, className: fast }
    peeringPort: 5433
  - name: local
    engine: postgresql
    database: local
    owner: shop
    sites: [north]
    storage: { size: 1Gi }
  - name: catalogue
    engine: mongodb
    database: catalogue
    members:
      - { site: north, priority: 2 }
      - { site: north }
      - { site: south }
      - { site: south }
      - { site: middle, role: arbiter }
    storage: { size: 20Gi, className: fast }
traffic:
  zone: shop.example
  host: www.shop.example
  policy: { kind: multi-value, maxAnswers: 2 }
  ttl: 5s
  probe: { path: /, interval: 1s, timeout: 900ms, fall: 3, rise: 4 }
  tls: { kind: cert-manager, issuer: letsencrypt }
