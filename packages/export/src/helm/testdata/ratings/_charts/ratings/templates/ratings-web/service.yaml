apiVersion: v1
kind: Service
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
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-web
  ports:
    - name: http
      port: 8080
      targetPort: http
      protocol: TCP
