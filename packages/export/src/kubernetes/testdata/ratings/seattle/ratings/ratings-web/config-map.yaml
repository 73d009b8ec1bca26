# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: ConfigMap
metadata:
  name: ratings-web-126d9d732f
  namespace: ratings
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-web
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
data:
  API: http://ratings-api:3000
  SITE_NAME: seattle
