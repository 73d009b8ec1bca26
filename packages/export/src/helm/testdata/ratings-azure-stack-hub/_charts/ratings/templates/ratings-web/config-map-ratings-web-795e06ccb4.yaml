{{- $component := index .Values.components "ratings-web" }}
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ $component.configuration | toJson | sha256sum | trunc 10 | printf "ratings-web-%s" | quote }}
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings-hubs
    app.kubernetes.io/name: ratings-web
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: {{ .Values.site | quote }}
data: {{- toYaml $component.configuration | nindent 2 }}
