# Pod CPU and memory metrics, for autoscaling.
# Chart metrics-server 3.13.0 from https://kubernetes-sigs.github.io/metrics-server
imagePullSecrets:
  - name: registry-login
image:
  repository: registry.k8s.io/metrics-server/metrics-server
  tag: v0.8.0
replicas: 2
podDisruptionBudget:
  enabled: true
  maxUnavailable: 1
