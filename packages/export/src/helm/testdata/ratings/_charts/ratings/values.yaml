# These values apply at every site. Per-site overrides are in <site>/values.yaml: helm upgrade --values <site>/values.yaml
host: www.ratings.example
components:
  ratings-web:
    image:
      repository: holdfast.example/ratings-web
      tag: "0.1.0"
    replicas: 2
    resources:
      requests:
        cpu: 100m
        memory: 64Mi
      limits:
        cpu: 500m
        memory: 256Mi
    configuration:
      API: http://ratings-api:3000
  ratings-api:
    image:
      repository: holdfast.example/ratings-api
      tag: "0.1.0"
    replicas: 2
    resources:
      requests:
        cpu: 250m
        memory: 64Mi
      limits:
        cpu: 500m
        memory: 256Mi
