apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings
    holdfast.dev/site: {{ .Values.site | quote }}
spec:
  podSelector: {}
  policyTypes:
    - Ingress
    - Egress
