# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: ratings-api
  namespace: ratingsapp
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings-hubs
    app.kubernetes.io/name: ratings-api
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: seattle
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: ratings-api
  minReplicas: 2
  maxReplicas: 10
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: 30
