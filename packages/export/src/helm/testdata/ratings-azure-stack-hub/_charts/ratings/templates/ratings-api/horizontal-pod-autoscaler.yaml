{{- $component := index .Values.components "ratings-api" }}
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: ratings-api
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings-hubs
    app.kubernetes.io/name: ratings-api
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: {{ .Values.site | quote }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: ratings-api
  minReplicas: {{ $component.autoscaling.minReplicas }}
  maxReplicas: {{ $component.autoscaling.maxReplicas }}
  metrics:
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ $component.autoscaling.targetCpuPercent }}
