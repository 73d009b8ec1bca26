# Pinned third-party charts. Rendered by holdfast.
charts:
  - release: nginx-ingress
    namespace: ingress
    what: Ingress controller of the site
    repository: oci://ghcr.io/nginx/charts
    chart: nginx-ingress
    version: "2.7.3"
    kubernetes: "1.29 and later"
    addon: ingress-controller
    images:
      - docker.io/nginx/nginx-ingress:5.6.3
    sites:
      - seattle
      - portland
  - release: kube-prometheus-stack
    namespace: monitoring
    what: "Site-local metrics, alerts and dashboards for nodes, containers and controllers"
    repository: https://prometheus-community.github.io/helm-charts
    chart: kube-prometheus-stack
    version: "77.11.1"
    kubernetes: ">=1.25.0-0"
    addon: monitoring
    images:
      - quay.io/prometheus-operator/prometheus-operator:v0.85.0
      - quay.io/prometheus-operator/prometheus-config-reloader:v0.85.0
      - registry.k8s.io/ingress-nginx/kube-webhook-certgen:v1.6.2
      - quay.io/prometheus/prometheus:v3.5.0
      - quay.io/prometheus/alertmanager:v0.28.1
      - quay.io/prometheus/node-exporter:v1.9.1
      - registry.k8s.io/kube-state-metrics/kube-state-metrics:v2.17.0
      - docker.io/grafana/grafana:12.1.1
      - quay.io/kiwigrid/k8s-sidecar:1.30.10
    sites:
      - seattle
      - portland
  - release: cert-manager
    namespace: cert-manager
    what: "Certificates for the stores' servers"
    repository: oci://quay.io/jetstack/charts
    chart: cert-manager
    version: v1.21.2
    kubernetes: "1.33 to 1.36"
    addon: database-operators
    images:
      - quay.io/jetstack/cert-manager-controller:v1.21.2
      - quay.io/jetstack/cert-manager-webhook:v1.21.2
      - quay.io/jetstack/cert-manager-cainjector:v1.21.2
      - quay.io/jetstack/cert-manager-acmesolver:v1.21.2
      - quay.io/jetstack/cert-manager-startupapicheck:v1.21.2
    sites:
      - seattle
      - portland
  - release: cloudnative-pg
    namespace: cnpg-system
    what: "PostgreSQL operator, needed if you use databases/ instead of holdfast's own servers"
    repository: https://cloudnative-pg.github.io/charts
    chart: cloudnative-pg
    version: "0.28.2"
    kubernetes: "1.32 to 1.35"
    addon: database-operators
    images:
      - ghcr.io/cloudnative-pg/cloudnative-pg:1.29.1
    sites:
      - seattle
      - portland
  - release: plugin-barman-cloud
    namespace: cnpg-system
    what: "CloudNativePG plugin for backups to object storage; needs cert-manager"
    repository: https://cloudnative-pg.github.io/charts
    chart: plugin-barman-cloud
    version: "0.4.0"
    kubernetes: "1.32 to 1.35"
    addon: database-operators
    images:
      - ghcr.io/cloudnative-pg/plugin-barman-cloud:v0.10.0
      - ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar:v0.10.0
    sites:
      - seattle
      - portland
