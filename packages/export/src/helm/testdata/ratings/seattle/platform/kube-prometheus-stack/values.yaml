# Site-local metrics, alerts and dashboards for nodes, containers and controllers.
# Chart kube-prometheus-stack 77.11.1 from https://prometheus-community.github.io/helm-charts
prometheusOperator:
  image:
    registry: quay.io
    repository: prometheus-operator/prometheus-operator
    tag: v0.85.0
  prometheusConfigReloader:
    image:
      registry: quay.io
      repository: prometheus-operator/prometheus-config-reloader
      tag: v0.85.0
  admissionWebhooks:
    patch:
      image:
        registry: registry.k8s.io
        repository: ingress-nginx/kube-webhook-certgen
        tag: v1.6.2
prometheus:
  prometheusSpec:
    image:
      registry: quay.io
      repository: prometheus/prometheus
      tag: v3.5.0
    retention: "30d"
    resources:
      requests:
        cpu: 200m
        memory: 512Mi
      limits:
        memory: 2Gi
    storageSpec:
      volumeClaimTemplate:
        spec:
          accessModes:
            - ReadWriteOnce
          resources:
            requests:
              storage: 20Gi
  additionalServiceMonitors:
    - name: holdfast-controller
      namespaceSelector:
        matchNames:
          - holdfast-system
      selector:
        matchLabels:
          app.kubernetes.io/instance: ratings
          app.kubernetes.io/name: holdfast-controller
      endpoints:
        - port: http
          path: /metrics
          interval: "10s"
    - name: ratings-db-backup
      namespaceSelector:
        matchNames:
          - ratings
      selector:
        matchLabels:
          app.kubernetes.io/instance: ratings
          app.kubernetes.io/name: ratings-db-backup
      endpoints:
        - port: backups
          path: /metrics
          interval: "30s"
          scheme: https
          tlsConfig:
            insecureSkipVerify: true
alertmanager:
  alertmanagerSpec:
    image:
      registry: quay.io
      repository: prometheus/alertmanager
      tag: v0.28.1
    useExistingSecret: true
    configSecret: holdfast-alertmanager
grafana:
  image:
    registry: docker.io
    repository: grafana/grafana
    tag: "12.1.1"
  admin:
    existingSecret: holdfast-grafana
    userKey: admin-user
    passwordKey: admin-password
  initChownData:
    enabled: false
  testFramework:
    enabled: false
  sidecar:
    image:
      registry: quay.io
      repository: kiwigrid/k8s-sidecar
      tag: "1.30.10"
    dashboards:
      enabled: true
      label: grafana_dashboard
kube-state-metrics:
  image:
    registry: registry.k8s.io
    repository: kube-state-metrics/kube-state-metrics
    tag: v2.17.0
prometheus-node-exporter:
  image:
    registry: quay.io
    repository: prometheus/node-exporter
    tag: v1.9.1
