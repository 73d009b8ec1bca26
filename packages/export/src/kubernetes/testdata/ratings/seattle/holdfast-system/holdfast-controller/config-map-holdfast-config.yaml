# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: ConfigMap
metadata:
  name: holdfast-config
  namespace: holdfast-system
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: holdfast-controller
    app.kubernetes.io/part-of: holdfast
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
data:
  config.json: |
    {"role": "site", "site": "seattle", "fleet": {
      "application": {"namespace":"ratings"},
      "name": "ratings",
      "objectives": {"availabilityPercent":99.95,"rpoMs":0,"rtoMs":5000},
      "sites": [
        {"addresses":{"dns":{"host":"192.0.2.10","port":53},"ingress":{"host":"192.0.2.10","port":80},"peering":{"dataHost":"10.10.0.12","ingress":{"host":"10.10.0.10","port":80},"kubernetesApi":{"host":"10.10.0.11","port":6443}}},"name":"seattle"},
        {"addresses":{"dns":{"host":"198.51.100.10","port":53},"ingress":{"host":"198.51.100.10","port":80},"peering":{"dataHost":"10.20.0.12","ingress":{"host":"10.20.0.10","port":80},"kubernetesApi":{"host":"10.20.0.11","port":6443}}},"name":"portland"}
      ],
      "stores": [
        {"database":"ratings","durability":"replicated","engine":"postgresql","extensions":[],"failback":"approved","lease":{"fenceMarginMs":200,"renewMs":250,"ttlMs":1000},"name":"ratings-db","owner":"ratings","parameters":{},"peeringPort":5432,"personalData":true,"resources":{"limits":{"memory":"1Gi"},"requests":{"cpu":"500m","memory":"256Mi"}},"sites":["seattle","portland"],"soakMs":60000,"storage":{"size":"10Gi"},"tls":"require","version":18,"whenAlone":"continue"}
      ],
      "traffic": {"host":"www.ratings.example","hostmaster":"dns@operations.example","ingressController":"f5-nginx","policy":{"kind":"priority","order":["seattle","portland"]},"probe":{"fall":3,"intervalMs":500,"path":"/healthz","rise":2,"timeoutMs":300},"provider":"holdfast-dns","tls":{"kind":"none"},"ttlSeconds":1,"whenAllDown":"answer-all","zone":"ratings.example"},
      "witness": {"addresses":{"dns":{"host":"203.0.113.10","port":53},"peering":{"kubernetesApi":{"host":"10.30.0.11","port":6443}}},"name":"boise"}
    }}
