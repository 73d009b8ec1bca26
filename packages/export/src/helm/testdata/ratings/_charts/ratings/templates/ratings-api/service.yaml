apiVersion: v1
kind: Service
metadata:
  name: ratings-api
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-api
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings
    holdfast.dev/site: {{ .Values.site | quote }}
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-api
  ports:
    - name: http
      port: 3000
      targetPort: http
      protocol: TCP
