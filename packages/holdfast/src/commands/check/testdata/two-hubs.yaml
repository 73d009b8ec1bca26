# Microsoft's pattern: the ratings application on two Azure Stack Hubs, with MongoDB replicated between them. Traffic
# Manager routes the users. A witness in public Azure votes but stores no data, so losing either Hub leaves
# a majority of votes.
apiVersion: holdfast.dev/v1alpha1
kind: Fleet
metadata:
  name: ratings-hubs
  # Reasons for running on premises.
  drivers: [regulation, location]

objectives:
  availability: 99.5%
  # Users read from the other Hub within a minute; before they write again an operator takes the lost members' votes away.
  rto: 20m
  rpo: 0s

sites:
  - name: seattle
    location: { dataCentre: seattle-hub-1, region: us-west, country: US, azureRegion: westus2 }
    platform:
      kind: azure-stack-hub
      portalUrl: https://portal.seattle.azurestack.contoso.com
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
      # Must not overlap with Orlando's ranges, so that the VPN can route.
      addressSpaces: [10.100.0.0/16]
      existing: { resourceGroup: ratings-seattle-k8s, virtualNetwork: ratings-seattle }
      nodeSubnet: { name: k8s-nodes, range: 10.100.0.0/23 }
      gatewaySubnet: 10.100.255.224/27
      firstControlPlaneAddress: 10.100.1.229
      serviceRange: 10.120.0.0/16
      dnsServiceAddress: 10.120.0.10
      vpnGateway: { sku: HighPerformance }
      # Only the application is reachable from the Internet. Pipeline agents run on the Hub.
      internet: { application: true, kubernetesApi: false, management: false }
      egress: &egress
        allowed: listed
        destinations:
          - { purpose: images, host: ratingscontoso.azurecr.io }
          # The registry sends image layers from its storage.
          - { purpose: images, host: "*.blob.core.windows.net" }
          - { purpose: images, host: mcr.microsoft.com }
          - { purpose: charts, host: ratingscontoso.azurecr.io }
          - { purpose: monitoring, host: "*.in.applicationinsights.azure.com" }
          - { purpose: node-updates, host: azure.archive.ubuntu.com, port: 80 }
          - { purpose: identity, host: login.microsoftonline.com }
          - { purpose: certificates, host: acme-v02.api.letsencrypt.org }
          # cert-manager writes DNS-01 challenge records to Azure DNS.
          - { purpose: certificates, host: management.azure.com }
          - { purpose: pipelines, host: dev.azure.com }
          - { purpose: pipelines, host: "*.dev.azure.com" }
          - { purpose: other, host: ratings-global-kv.vault.azure.net }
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
      ingress: ratings.seattle.cloudapp.azurestack.contoso.com
      peering:
        ingress: 10.100.1.100
        kubernetesApi: 10.100.1.239:443
        dataHost: 10.100.1.101

  - name: orlando
    location: { dataCentre: orlando-hub-1, region: us-east, country: US, azureRegion: eastus }
    platform:
      kind: azure-stack-hub
      portalUrl: https://portal.orlando.azurestack.contoso.com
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
      internet: { application: true, kubernetesApi: false, management: false }
      egress: *egress
    quotas: *quotas
    addresses:
      ingress: ratings.orlando.cloudapp.azurestack.contoso.com
      peering:
        ingress: 10.101.1.100
        kubernetesApi: 10.101.1.239:443
        dataHost: 10.101.1.101

# Holds the arbiter: it votes and has no data, so no personal data is in public Azure.
witness:
  name: azure-central
  location:
    { dataCentre: azure-centralus, hosting: public-cloud, region: us-central, country: US, azureRegion: centralus }
  platform: { kind: kubernetes, distribution: AKS }
  network:
    addressSpaces: [10.102.0.0/16]
  addresses:
    peering: { kubernetesApi: 10.102.1.10:443, dataHost: 10.102.1.11 }

# Two Hubs can have only one VPN connection. The witness connects through its own gateway.
links:
  - { between: [seattle, orlando], kind: vpn, latency: 68ms, bandwidth: 200Mbps }
  - { between: [seattle, azure-central], kind: vpn, latency: 42ms, bandwidth: 100Mbps }
  - { between: [orlando, azure-central], kind: vpn, latency: 35ms, bandwidth: 100Mbps }

# Outside the Hubs; the clusters pull with their own Azure AD identity.
registry:
  server: ratingscontoso.azurecr.io
  kind: azure-container-registry
  charts: oci://ratingscontoso.azurecr.io/helm

application:
  name: ratings
  namespace: ratingsapp
  components:
    - name: ratings-web
      image: ratingscontoso.azurecr.io/ratings-web:1.0.0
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
      image: ratingscontoso.azurecr.io/ratings-api:1.0.0
      ports: [{ name: http, port: 3000, servicePort: 80 }]
      replicas: { min: 2, max: 10, targetCpu: 30% }
      resources:
        requests: { cpu: 250m, memory: 64Mi }
        limits: { cpu: 500m, memory: 256Mi }
      probes:
        readiness: { path: /healthz, port: http, period: 5s }
        liveness: { path: /livez, port: http, period: 20s }
      secrets:
        - { env: MONGODB_URI, secret: ratings-mongodb-app, key: uri }
      connectsTo: [ratings-mongodb]
      exposure:
        port: http
        # Traffic Manager probes this path. It fails when this site cannot serve ratings.
        paths: [{ path: /healthz, match: exact }]

stores:
  - name: ratings-mongodb
    engine: mongodb
    personalData: true
    database: ratingsdb
    # 2 + 2 + 1: no place holds a majority of the five votes, and one arbiter only. Any one place may be lost and the others elect;
    # majority writes wait for three members with data.
    members:
      - { site: seattle, priority: 2 }
      - { site: seattle }
      - { site: orlando }
      - { site: orlando }
      - { site: azure-central, role: arbiter }
    storage: { size: 128Gi, className: managed-standard }

traffic:
  # Both Hubs face the Internet. For Hubs on an intranet, use `provider: holdfast-dns`.
  provider: azure-traffic-manager
  azureTrafficManager: { relativeName: ratings-contoso, resourceGroup: ratings-global }
  zone: ratings.contoso.com
  host: www.ratings.contoso.com
  policy: { kind: performance }
  ttl: 10s
  probe: { path: /healthz, interval: 10s, timeout: 5s, fall: 3, rise: 1 }
  # Use DNS-01: both Hubs serve the same host name, so an HTTP-01 challenge could reach the wrong one.
  tls:
    kind: cert-manager
    issuer: letsencrypt
    solver: { kind: dns-01, provider: azure-dns, email: hostmaster@contoso.com, secret: azure-dns }
  hostmaster: hostmaster@contoso.com

backups:
  - store: ratings-mongodb
    schedule: "0 2 * * *"
    keep: 14
    # Each Hub's backups are stored at another Hub.
    targets: [orlando, seattle]
    rehearsal: "0 6 * * 0"

monitoring:
  kind: azure-monitor
  hosting: public-cloud
  workspace: ratings-logs
  # These fields are personal data, and never leave the Hubs.
  personalFields: [raterIp, userIp]
  alertMail: ratings-operators@contoso.com

delivery:
  kind: azure-pipelines
  repository: { kind: azure-repos, url: https://dev.azure.com/contoso/ratings/_git/ratings }
  # Neither the Hubs' management endpoints nor the Kubernetes APIs face the Internet, so Microsoft's agents cannot work there.
  selfHostedPools:
    seattle: seattle-hub
    orlando: orlando-hub
  stages: [orlando, seattle]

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
    # A role in Azure gives no access to the Kubernetes API, so this group has a Kubernetes role.
    - name: Ratings Operators
      purpose: Runs the application
      roles: [{ plane: kubernetes, role: admin }]

maintenance:
  unattendedUpgrades: true
  reboots: kured
  # Maintain the Hubs on different nights.
  windows:
    - { site: seattle, days: [tu], start: "02:00", duration: 3h, timeZone: America/Los_Angeles }
    - { site: orlando, days: [th], start: "02:00", duration: 3h, timeZone: America/New_York }
