apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: {{ .Values.tls.secretName | quote }}
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: {{ .Values.site | quote }}
spec:
  secretName: {{ .Values.tls.secretName | quote }}
  dnsNames:
    - {{ .Values.host | quote }}
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: {{ .Values.tls.issuer | quote }}
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
