apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: www.ratings.example
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings
    holdfast.dev/site: {{ .Values.site | quote }}
  annotations:
    nginx.org/mergeable-ingress-type: master
spec:
  ingressClassName: nginx
  rules:
    - host: {{ .Values.host | quote }}
