# A bank with three Azure Stack Hubs and a PostgreSQL server on each: any one may fail, and no witness is needed to
# vote. Users are on the bank's own network, so the sites serve DNS themselves.
apiVersion: holdfast.dev/v1alpha1
kind: Fleet
metadata:
  name: ratings-bank
  # Reasons for running on premises.
  drivers: [regulation, latency]

objectives:
  availability: 99.9%
  rto: 15s
  rpo: 0s

sites:
  - name: seattle
    location: { dataCentre: seattle-hub-1, region: us-west, country: US }
    platform:
      kind: azure-stack-hub
      portalUrl: https://portal.seattle.hub.bank.example
      identity: azure-ad
      connectivity: connected
      subscription: ratings-seattle
      resourceGroup: ratings-seattle-k8s
      # The client id and the secret come from the vault when the pipeline runs.
      servicePrincipal:
        keyVaultSecret: { vault: ratings-seattle-kv, name: aks-engine }
      engine: { version: 0.85.0 }
    cluster: &cluster
      kubernetesVersion: 1.34.4
      dnsPrefix: ratings
      # The only engine for network policies that AKS Engine can install. Pods get addresses of the nodes' subnet: 30 for each node.
      networkPlugin: azure
      networkPolicy: azure
      controlPlane: { count: 3, vmSize: Standard_DS2_v2, etcdDiskGiB: 128 }
      # One pool: the Hub's basic load balancer serves one availability set.
      workerPools:
        - { name: workers, count: 3, vmSize: Standard_D4_v2 }
      ssh:
        user: azureuser
        publicKey: ssh-rsa AAAAB3NzaC1yc2EAAAADAQABAAABAQCT5a6NrhCnn0FZSAuTFNwjwtO/h3nUoosq/SE2Xw/ZkLNxdvCcvwTdlwmyEhsn8Nmc6+DeCc+qeBqkeYutV79ctBcREolpuesOYBSjcfJGw0mFxkdpJHsMrBIyf8Mk3//DZX9nzkGbsqkJ045JTmB8lJ2hUocRsyV57li+uxeLg+e642IBWS13oGDg+nJlKFJZ0DhfBpDMHvt+r0mmwq5NyH1SIc25QFr61uiT1b6chtj9n+b3bkexJn+r9kH4gRq1C81cAL4m9FMKdJ/pouISDFPtgZhrsUkDC2PkxGgqlJj2Kr4TVUo6EQyBoUV+QFFF0UOuGF7E0OPctd1CsfHr ratings-operators
    network:
      # Must not overlap with the other sites' ranges, so that the VPN can route.
      addressSpaces: [10.100.0.0/16]
      existing: { resourceGroup: ratings-seattle-k8s, virtualNetwork: ratings-seattle }
      nodeSubnet: { name: k8s-nodes, range: 10.100.0.0/23 }
      gatewaySubnet: 10.100.255.224/27
      firstControlPlaneAddress: 10.100.1.229
      serviceRange: 10.120.0.0/16
      dnsServiceAddress: 10.120.0.10
      vpnGateway: { sku: HighPerformance }
      # Users are on the bank's network; so are operators and the pipelines' agents.
      internet: { application: false, kubernetesApi: false, management: false }
      egress: &egress
        allowed: listed
        destinations:
          - { purpose: images, host: registry.bank.example }
          - { purpose: charts, host: registry.bank.example }
          - { purpose: monitoring, host: metrics.bank.example }
          - { purpose: node-updates, host: azure.archive.ubuntu.com, port: 80 }
          - { purpose: identity, host: login.microsoftonline.com }
          - { purpose: pipelines, host: github.com }
          # The agents sign in to Azure and read secrets from the vault.
          - { purpose: other, host: ratings-global-kv.vault.azure.net }
          - { purpose: other, host: management.azure.com }
    quotas: &quotas
      virtualMachines: 50
      cores: 100
      availabilitySets: 10
      networkInterfaces: 100
      publicAddresses: 50
      loadBalancers: 50
      vpnGateways: 1
      vpnConnections: 2
      managedDiskGiB: 2048
    addresses:
      ingress: 10.100.1.90
      dns: 10.100.1.91
      peering:
        ingress: 10.100.1.100
        kubernetesApi: 10.100.1.239:443
        dataHost: 10.100.1.101

  - name: orlando
    location: { dataCentre: orlando-hub-1, region: us-east, country: US }
    platform:
      kind: azure-stack-hub
      portalUrl: https://portal.orlando.hub.bank.example
      identity: azure-ad
      connectivity: connected
      subscription: ratings-orlando
      resourceGroup: ratings-orlando-k8s
      servicePrincipal:
        keyVaultSecret: { vault: ratings-orlando-kv, name: aks-engine }
      engine: { version: 0.85.0 }
    cluster: *cluster
    network:
      addressSpaces: [10.101.0.0/16]
      existing: { resourceGroup: ratings-orlando-k8s, virtualNetwork: ratings-orlando }
      nodeSubnet: { name: k8s-nodes, range: 10.101.0.0/23 }
      gatewaySubnet: 10.101.255.224/27
      firstControlPlaneAddress: 10.101.1.229
      serviceRange: 10.121.0.0/16
      dnsServiceAddress: 10.121.0.10
      vpnGateway: { sku: HighPerformance }
      internet: { application: false, kubernetesApi: false, management: false }
      egress: *egress
    quotas: *quotas
    addresses:
      ingress: 10.101.1.90
      dns: 10.101.1.91
      peering:
        ingress: 10.101.1.100
        kubernetesApi: 10.101.1.239:443
        dataHost: 10.101.1.101

  - name: denver
    location: { dataCentre: denver-hub-1, region: us-mountain, country: US }
    platform:
      kind: azure-stack-hub
      portalUrl: https://portal.denver.hub.bank.example
      identity: azure-ad
      connectivity: connected
      subscription: ratings-denver
      resourceGroup: ratings-denver-k8s
      servicePrincipal:
        keyVaultSecret: { vault: ratings-denver-kv, name: aks-engine }
      engine: { version: 0.85.0 }
    cluster: *cluster
    network:
      addressSpaces: [10.103.0.0/16]
      existing: { resourceGroup: ratings-denver-k8s, virtualNetwork: ratings-denver }
      nodeSubnet: { name: k8s-nodes, range: 10.103.0.0/23 }
      gatewaySubnet: 10.103.255.224/27
      firstControlPlaneAddress: 10.103.1.229
      serviceRange: 10.123.0.0/16
      dnsServiceAddress: 10.123.0.10
      vpnGateway: { sku: HighPerformance }
      internet: { application: false, kubernetesApi: false, management: false }
      egress: *egress
    quotas: *quotas
    addresses:
      ingress: 10.103.1.90
      dns: 10.103.1.91
      peering:
        ingress: 10.103.1.100
        kubernetesApi: 10.103.1.239:443
        dataHost: 10.103.1.101

# A full mesh: each Hub has one VPN connection to each of the other two.
links:
  - { between: [seattle, orlando], kind: vpn, latency: 68ms, bandwidth: 200Mbps }
  - { between: [seattle, denver], kind: vpn, latency: 34ms, bandwidth: 200Mbps }
  - { between: [orlando, denver], kind: vpn, latency: 41ms, bandwidth: 200Mbps }

# In a fourth building.
registry:
  server: registry.bank.example
  kind: other
  pullSecret: registry-pull
  charts: oci://registry.bank.example/helm

# Cluster add-ons that `holdfast apply` installs.
addons:
  install: [ingress-controller, cert-manager, monitoring, kured]

application:
  name: ratings
  namespace: ratingsapp
  components:
    - name: ratings-web
      image: registry.bank.example/ratings-web:1.0.0
      ports: [{ name: http, port: 8080, servicePort: 80 }]
      replicas: 2
      resources:
        requests: { cpu: 250m, memory: 64Mi }
        limits: { cpu: 500m, memory: 512Mi }
      probes:
        readiness: { path: /, port: http, period: 5s }
        liveness: { path: /, port: http, period: 20s }
      configuration:
        API: http://ratings-api
        SITE_NAME: ${site}
      connectsTo: [ratings-api]
      exposure:
        port: http
        paths: [/]
    - name: ratings-api
      image: registry.bank.example/ratings-api:1.0.0
      ports: [{ name: http, port: 3000, servicePort: 80 }]
      replicas: { min: 2, max: 10, targetCpu: 30% }
      resources:
        requests: { cpu: 250m, memory: 64Mi }
        limits: { cpu: 500m, memory: 256Mi }
      probes:
        readiness: { path: /healthz, port: http, period: 5s }
        liveness: { path: /livez, port: http, period: 20s }
      secrets:
        - { env: DATABASE_URL, secret: ratings-db-app, key: uri }
        - { env: DATABASE_READ_URL, secret: ratings-db-app, key: read-uri }
      connectsTo: [ratings-db]
      # Runs once for each release, before any site gets the new pods.
      migration: { args: [migrate] }
      exposure:
        port: http
        # The controllers probe this path. It fails when this site cannot serve ratings.
        paths: [{ path: /healthz, match: exact }]

stores:
  - name: ratings-db
    engine: postgresql
    personalData: true
    database: ratings
    owner: ratings
    # A commit waits for every standby that is in sync. An unavailable standby is dropped until it catches up.
    sites: [seattle, orlando, denver]
    storage: { size: 128Gi, className: managed-standard }
    durability: replicated
    whenAlone: block
    lease: { renew: 1s, ttl: 4s, fenceMargin: 1s }

traffic:
  # The zone is delegated to the three sites.
  provider: holdfast-dns
  zone: ratings.bank.example
  host: www.ratings.bank.example
  policy: { kind: multi-value, maxAnswers: 3 }
  ttl: 2s
  probe: { path: /healthz, interval: 1s, timeout: 500ms, fall: 3, rise: 2 }
  tls: { kind: cert-manager, issuer: bank-ca, solver: { kind: private-ca, secret: bank-ca } }
  hostmaster: hostmaster@bank.example

backups:
  - store: ratings-db
    schedule: "0 2 * * *"
    keep: 14
    # Each Hub's backups are stored at another Hub.
    targets: [orlando, seattle]
    rehearsal: "0 6 * * 0"

monitoring:
  kind: prometheus
  # These fields are personal data, and never leave the Hubs.
  personalFields: [raterIp, userIp]
  alertMail: ratings-operators@bank.example

delivery:
  kind: jenkins
  repository: { kind: github, url: https://github.com/bank-example/ratings }
  selfHostedPools:
    seattle: seattle-hub
    orlando: orlando-hub
    denver: denver-hub
  stages: [denver, orlando, seattle]

access:
  secrets: { kind: azure-key-vault, vault: ratings-global-kv }
  # Two operators' public keys from age-keygen. AKS Engine's output is encrypted for them.
  stateRecipients:
    - age127atz24at5vu9325ynw7crdcw2vc7el6nqezvta0lwaemw0f95nsmdf8c6
    - age1r0q6gh6es9cgsy794962enmtpzx9d92m9eet26tmk9vms206y4kq0hxgdm
  groups:
    # A dedicated group for each Hub and purpose, and one overall group that is a member of each. Anyone in the overall
    # group has the role on every Hub, as both Hubs share one directory.
    - name: K8s Cluster Contributor
      purpose: Builds and repairs every cluster
    - name: Seattle K8s Cluster Contributor
      purpose: Builds and repairs the cluster in Seattle
      includes: [K8s Cluster Contributor]
      roles: [{ plane: azure, role: Contributor, sites: [seattle] }]
    - name: Orlando K8s Cluster Contributor
      purpose: Builds and repairs the cluster in Orlando
      includes: [K8s Cluster Contributor]
      roles: [{ plane: azure, role: Contributor, sites: [orlando] }]
    - name: Denver K8s Cluster Contributor
      purpose: Builds and repairs the cluster in Denver
      includes: [K8s Cluster Contributor]
      roles: [{ plane: azure, role: Contributor, sites: [denver] }]
    # A role in Azure gives no access to the Kubernetes API, so this group has a Kubernetes role.
    - name: Ratings Operators
      purpose: Runs the application
      roles: [{ plane: kubernetes, role: holdfast-operator }]

maintenance:
  unattendedUpgrades: true
  reboots: kured
  # Maintain the Hubs on different nights.
  windows:
    - { site: seattle, days: [tu], start: "02:00", duration: 3h, timeZone: America/Los_Angeles }
    - { site: denver, days: [sa], start: "02:00", duration: 3h, timeZone: America/Denver }
    - { site: orlando, days: [th], start: "02:00", duration: 3h, timeZone: America/New_York }
