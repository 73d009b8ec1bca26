# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: Service
metadata:
  name: ratings-mongodb-arbiter
  namespace: ratingsapp
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: ratings-hubs
    app.kubernetes.io/name: ratings-mongodb
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: azure-central
    holdfast.dev/members: ratings-mongodb-arbiter
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/instance: ratings-hubs
    app.kubernetes.io/name: ratings-mongodb
    holdfast.dev/members: ratings-mongodb-arbiter
  ports:
    - name: mongodb
      port: 27017
      targetPort: mongodb
      protocol: TCP
