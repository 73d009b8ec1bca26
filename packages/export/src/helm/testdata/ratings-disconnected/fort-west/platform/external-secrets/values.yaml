# Creates Kubernetes Secrets from the vault.
# Chart external-secrets 2.0.0 from https://charts.external-secrets.io
imagePullSecrets:
  - name: registry-pull
image:
  repository: registry.enclave.example/external-secrets/external-secrets
  tag: v2.0.0
replicaCount: 2
leaderElect: true
podDisruptionBudget:
  enabled: true
  minAvailable: 1
webhook:
  imagePullSecrets:
    - name: registry-pull
  image:
    repository: registry.enclave.example/external-secrets/external-secrets
    tag: v2.0.0
  replicaCount: 2
certController:
  imagePullSecrets:
    - name: registry-pull
  image:
    repository: registry.enclave.example/external-secrets/external-secrets
    tag: v2.0.0
