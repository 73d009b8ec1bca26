apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: ratings-web
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-web
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings
    holdfast.dev/site: {{ .Values.site | quote }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app.kubernetes.io/instance: ratings
      app.kubernetes.io/name: ratings-web
  unhealthyPodEvictionPolicy: AlwaysAllow
