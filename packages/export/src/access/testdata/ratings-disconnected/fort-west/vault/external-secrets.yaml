# Apply this instead of running fill-secrets.sh if you use the External Secrets Operator. The cluster then syncs changes from the vault.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: holdfast-secrets
  namespace: holdfast-system
automountServiceAccountToken: false
---
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: vault
  namespace: holdfast-system
spec:
  provider:
    vault:
      server: https://vault.enclave.example
      path: secret
      version: v2
      auth:
        kubernetes:
          mountPath: kubernetes-fort-west
          role: holdfast-ratings-enclave
          serviceAccountRef:
            name: holdfast-secrets
            audiences:
              - vault
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: holdfast-secrets
  namespace: ratingsapp
automountServiceAccountToken: false
---
apiVersion: external-secrets.io/v1
kind: SecretStore
metadata:
  name: vault
  namespace: ratingsapp
spec:
  provider:
    vault:
      server: https://vault.enclave.example
      path: secret
      version: v2
      auth:
        kubernetes:
          mountPath: kubernetes-fort-west
          role: holdfast-ratings-enclave
          serviceAccountRef:
            name: holdfast-secrets
            audiences:
              - vault
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: registry-pull
  namespace: holdfast-system
spec:
  refreshInterval: "1h"
  secretStoreRef:
    kind: SecretStore
    name: vault
  target:
    name: registry-pull
    creationPolicy: Owner
    template:
      engineVersion: v2
      type: kubernetes.io/dockerconfigjson
      data:
        ".dockerconfigjson": "{{ ._dockerconfigjson }}"
  data:
    - secretKey: _dockerconfigjson
      remoteRef:
        key: holdfast/ratings-enclave/fort-west/registry-pull
        property: ".dockerconfigjson"
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: ratings-mongodb-app
  namespace: ratingsapp
spec:
  refreshInterval: "1h"
  secretStoreRef:
    kind: SecretStore
    name: vault
  target:
    name: ratings-mongodb-app
    creationPolicy: Owner
    template:
      engineVersion: v2
      type: Opaque
      data:
        password: "{{ .password }}"
        uri: |-
          mongodb://ratingsdb:{{ .password }}@10.100.1.101:27017,10.100.1.101:27018,10.101.1.101:27017,10.101.1.101:27018/ratingsdb?replicaSet=rs0&authSource=ratingsdb&tls=true&tlsCAFile=/etc/holdfast/ratings-mongodb/ca.crt
        username: ratingsdb
  data:
    - secretKey: password
      remoteRef:
        key: holdfast/ratings-enclave/fleet/ratings-mongodb-app
        property: password
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: ratings-mongodb-system
  namespace: ratingsapp
spec:
  refreshInterval: "1h"
  secretStoreRef:
    kind: SecretStore
    name: vault
  target:
    name: ratings-mongodb-system
    creationPolicy: Owner
    template:
      engineVersion: v2
      type: Opaque
      data:
        password: "{{ .password }}"
        username: holdfast-admin
  data:
    - secretKey: password
      remoteRef:
        key: holdfast/ratings-enclave/fleet/ratings-mongodb-system
        property: password
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: ratings-mongodb-tls
  namespace: ratingsapp
spec:
  refreshInterval: "1h"
  secretStoreRef:
    kind: SecretStore
    name: vault
  target:
    name: ratings-mongodb-tls
    creationPolicy: Owner
    template:
      engineVersion: v2
      type: Opaque
      data:
        ca.crt: "{{ .ca_crt }}"
        tls-combined.pem: "{{ .tls_combined_pem }}"
  data:
    - secretKey: ca_crt
      remoteRef:
        key: holdfast/ratings-enclave/fort-west/ratings-mongodb-tls
        property: ca.crt
    - secretKey: tls_combined_pem
      remoteRef:
        key: holdfast/ratings-enclave/fort-west/ratings-mongodb-tls
        property: tls-combined.pem
---
apiVersion: external-secrets.io/v1
kind: ExternalSecret
metadata:
  name: registry-pull
  namespace: ratingsapp
spec:
  refreshInterval: "1h"
  secretStoreRef:
    kind: SecretStore
    name: vault
  target:
    name: registry-pull
    creationPolicy: Owner
    template:
      engineVersion: v2
      type: kubernetes.io/dockerconfigjson
      data:
        ".dockerconfigjson": "{{ ._dockerconfigjson }}"
  data:
    - secretKey: _dockerconfigjson
      remoteRef:
        key: holdfast/ratings-enclave/fort-west/registry-pull
        property: ".dockerconfigjson"
