# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: Service
metadata:
  name: ratings-api
  namespace: ratings
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-api
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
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
