apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: www.ratings.contoso.com
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: {{ .Values.site | quote }}
  annotations:
    nginx.org/mergeable-ingress-type: master
spec:
  ingressClassName: nginx
  tls:
    - hosts:
        - {{ .Values.host | quote }}
      secretName: {{ .Values.tls.secretName | quote }}
  rules:
    - host: {{ .Values.host | quote }}
