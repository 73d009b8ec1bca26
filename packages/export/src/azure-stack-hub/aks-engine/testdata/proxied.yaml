# What the examples do not use: an API on the Internet, a proxy, ids in the file, a secret from the pipeline, labels and disks,
# AKS Engine's own choice of network at one of two sites, and two pools.
apiVersion: holdfast.dev/v1alpha1
kind: Fleet
metadata:
  name: proxied
sites:
  - name: north
    location: { dataCentre: north-hub }
    platform:
      kind: azure-stack-hub
      portalUrl: https://portal.north.hub.example/
      identity: azure-ad
      subscription: 5a1c2f7e-0000-4000-8000-0123456789AB
      resourceGroup: "cluster(north)"
      servicePrincipal: { clientId: 6b2d3f8e-0000-4000-8000-0123456789ab }
      engine: { version: 0.84.2, dependencies: usgovernment }
    cluster:
      kubernetesVersion: 1.33.5
      dnsPrefix: north
      networkPlugin: azure
      networkPolicy: azure
      controlPlane: { count: 5, vmSize: Standard_DS3_v2, osDiskGiB: 64, etcdDiskGiB: 64 }
      workerPools:
        - name: web
          count: 2
          vmSize: Standard_D4_v2
          dataDisksGiB: [128, 256]
          labels: { tier: web, example.com/role: front }
        - { name: data, count: 3, vmSize: Standard_DS3_v2 }
      ssh:
        user: operator
        publicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHTaZ1EbotZCnqQGEKeceP8qT6twoenaGJG7jiUXKz38 operators
    network:
      addressSpaces: [10.8.0.0/16, 10.9.0.0/16]
      nodeSubnet: { name: nodes, range: 10.9.0.0/22 }
      firstControlPlaneAddress: 10.9.3.224
      internet: { application: true, kubernetesApi: true, management: true }
      egress:
        allowed: listed
        proxy:
          http: http://proxy.north.hub.example:3128
          https: http://proxy.north.hub.example:3128
          noProxy: [.corp.example]
  - name: south
    location: { dataCentre: south-hub }
    platform:
      kind: azure-stack-hub
      portalUrl: https://portal.south.hub.example
      identity: adfs
      connectivity: disconnected
      subscription: south
      resourceGroup: south
      servicePrincipal:
        keyVaultSecret:
          vault: /subscriptions/5a1c2f7e-0000-4000-8000-0123456789ab/resourceGroups/vaults/providers/Microsoft.KeyVault/vaults/south
          name: engine
    cluster:
      kubernetesVersion: 1.33.10
      dnsPrefix: south
      controlPlane: { vmSize: Standard_DS2_v2 }
      workerPools: [{ count: 2, vmSize: Standard_D2_v2 }]
      ssh:
        publicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHTaZ1EbotZCnqQGEKeceP8qT6twoenaGJG7jiUXKz38 operators
    network: { internet: { kubernetesApi: true } }
  # No cluster can be built here: AKS Engine knows neither this version nor this policy.
  - name: west
    location: { dataCentre: west-hub }
    platform:
      kind: azure-stack-hub
      portalUrl: https://portal.west.hub.example
      identity: azure-ad
      subscription: west
      resourceGroup: west
    cluster:
      kubernetesVersion: 1.31.4
      dnsPrefix: west
      networkPolicy: azure
      controlPlane: { count: 4, vmSize: Standard_DS2_v2 }
      workerPools: [{ count: 2, vmSize: Standard_D2_v2 }]
      ssh:
        publicKey: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIHTaZ1EbotZCnqQGEKeceP8qT6twoenaGJG7jiUXKz38 operators
  - name: elsewhere
    location: { dataCentre: elsewhere }
    platform: { kind: kubernetes }
registry: { server: registry.hub.example }
application:
  name: web
  components:
    - name: web
      image: registry.hub.example/web:1
      ports: [{ name: http, port: 8080 }]
      replicas: 2
      resources:
        requests: { cpu: 100m, memory: 64Mi }
        limits: { memory: 64Mi }
      exposure: { port: http, paths: [/] }
traffic:
  zone: web.example
  host: www.web.example
  policy: { kind: priority, order: [north, south, west, elsewhere] }
  tls: { kind: none }
  hostmaster: hostmaster@web.example
  probe: { path: / }
