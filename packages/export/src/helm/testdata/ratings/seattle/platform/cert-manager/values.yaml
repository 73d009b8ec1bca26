# Certificates for the stores' servers.
# Chart cert-manager v1.21.2 from oci://quay.io/jetstack/charts
crds:
  enabled: true
  keep: true
replicaCount: 2
podDisruptionBudget:
  enabled: true
image:
  repository: quay.io/jetstack/cert-manager-controller
  tag: v1.21.2
webhook:
  replicaCount: 2
  podDisruptionBudget:
    enabled: true
  image:
    repository: quay.io/jetstack/cert-manager-webhook
    tag: v1.21.2
cainjector:
  image:
    repository: quay.io/jetstack/cert-manager-cainjector
    tag: v1.21.2
acmesolver:
  image:
    repository: quay.io/jetstack/cert-manager-acmesolver
    tag: v1.21.2
startupapicheck:
  image:
    repository: quay.io/jetstack/cert-manager-startupapicheck
    tag: v1.21.2
