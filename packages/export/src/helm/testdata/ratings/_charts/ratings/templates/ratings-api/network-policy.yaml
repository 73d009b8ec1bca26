{{- $component := index .Values.components "ratings-api" }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ratings-api
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings
    holdfast.dev/site: {{ .Values.site | quote }}
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/instance: ratings
      app.kubernetes.io/name: ratings-api
  policyTypes:
    - Ingress
    - Egress
  ingress:
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/instance: ratings
              app.kubernetes.io/name: ratings-web
      ports:
        - port: 3000
          protocol: TCP
    - ports:
        - port: 3000
          protocol: TCP
  egress: {{- toYaml $component.storeEgress | nindent 4 }}
