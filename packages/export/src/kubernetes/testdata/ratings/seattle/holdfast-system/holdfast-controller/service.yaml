# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: Service
metadata:
  name: holdfast-controller
  namespace: holdfast-system
  labels:
    app.kubernetes.io/component: controller
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: holdfast-controller
    app.kubernetes.io/part-of: holdfast
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
spec:
  type: ClusterIP
  selector:
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: holdfast-controller
  ports:
    - name: http
      port: 8081
      targetPort: http
      protocol: TCP
