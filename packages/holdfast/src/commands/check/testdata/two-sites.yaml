# Two sites and a witness: the ratings application on PostgreSQL. Try it on this machine: holdfast lab up holdfast.yaml
apiVersion: holdfast.dev/v1alpha1
kind: Fleet
metadata:
  name: ratings
  # Reasons for running on premises.
  drivers: [latency, connectivity]

objectives:
  availability: 99.95%
  rto: 5s
  rpo: 0s

sites:
  - name: seattle
    location: { dataCentre: seattle-1, region: us-west, country: US }
    platform: { kind: kubernetes }
    addresses:
      ingress: 192.0.2.10
      dns: 192.0.2.10
      peering: { ingress: 10.10.0.10:80, kubernetesApi: 10.10.0.11:6443, dataHost: 10.10.0.12 }
    network: { addressSpaces: [10.10.0.0/16] }
  - name: portland
    location: { dataCentre: portland-1, region: us-west, country: US }
    platform: { kind: kubernetes }
    addresses:
      ingress: 198.51.100.10
      dns: 198.51.100.10
      peering: { ingress: 10.20.0.10:80, kubernetesApi: 10.20.0.11:6443, dataHost: 10.20.0.12 }
    network: { addressSpaces: [10.20.0.0/16] }

# Votes and observes; runs no application and holds no personal data.
witness:
  name: boise
  location: { dataCentre: boise-1, region: us-west, country: US }
  platform: { kind: kubernetes }
  addresses:
    dns: 203.0.113.10
    peering: { kubernetesApi: 10.30.0.11:6443 }

links:
  - { between: [seattle, portland], kind: vpn, latency: 4ms, bandwidth: 200Mbps }
  - { between: [seattle, boise], kind: vpn, latency: 9ms, bandwidth: 100Mbps }
  - { between: [portland, boise], kind: vpn, latency: 8ms, bandwidth: 100Mbps }

registry:
  server: holdfast.example

application:
  name: ratings
  namespace: ratings
  components:
    - name: ratings-web
      image: holdfast.example/ratings-web:0.1.0
      ports: [{ name: http, port: 8080 }]
      replicas: 2
      resources:
        requests: { cpu: 100m, memory: 64Mi }
        limits: { cpu: 500m, memory: 256Mi }
      probes:
        readiness: { path: /readyz, port: http, period: 5s }
        liveness: { path: /livez, port: http, period: 10s }
      configuration:
        API: http://ratings-api:3000
        SITE_NAME: ${site}
      connectsTo: [ratings-api]
      exposure:
        port: http
        paths: [/]
    - name: ratings-api
      image: holdfast.example/ratings-api:0.1.0
      ports: [{ name: http, port: 3000 }]
      replicas: 2
      resources:
        requests: { cpu: 250m, memory: 64Mi }
        limits: { cpu: 500m, memory: 256Mi }
      probes:
        readiness: { path: /healthz, port: http, period: 2s }
        liveness: { path: /livez, port: http, period: 10s }
      configuration:
        SITE_NAME: ${site}
      secrets:
        - { env: DATABASE_URL, secret: ratings-db-app, key: uri }
        - { env: DATABASE_READ_URL, secret: ratings-db-app, key: read-uri }
      connectsTo: [ratings-db]
      exposure:
        port: http
        # DNS follows this health check, so it must fail when the site can't serve users.
        paths: [/healthz]

stores:
  - name: ratings-db
    engine: postgresql
    database: ratings
    owner: ratings
    # In order of preference: the first site starts as primary.
    sites: [seattle, portland]
    storage: { size: 10Gi }
    durability: replicated
    whenAlone: continue

traffic:
  zone: ratings.example
  host: www.ratings.example
  policy: { kind: priority, order: [seattle, portland] }
  ttl: 1s
  probe: { path: /healthz, interval: 500ms, timeout: 300ms, fall: 3, rise: 2 }
  tls: { kind: none }
  hostmaster: dns@operations.example

backups:
  - store: ratings-db
    schedule: "0 2 * * *"
    keep: 14
    # Each site sends its backups to the other one.
    targets: [portland, seattle]
    # Test a restore every Sunday.
    rehearsal: "0 6 * * 0"

# Where this file and the application are stored, for rebuilding a lost site.
delivery:
  repository: { url: https://git.operations.example/ratings }
