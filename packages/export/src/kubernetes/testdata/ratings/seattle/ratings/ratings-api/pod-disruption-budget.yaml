# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ratings-api
  namespace: ratings
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-api
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: ratings
      app.kubernetes.io/name: ratings-api
  unhealthyPodEvictionPolicy: AlwaysAllow
