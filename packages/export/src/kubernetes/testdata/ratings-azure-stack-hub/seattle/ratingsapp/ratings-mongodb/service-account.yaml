# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ratings-mongodb
  namespace: ratingsapp
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: ratings-hubs
    app.kubernetes.io/name: ratings-mongodb
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: seattle
    holdfast.dev/members: ratings-mongodb
automountServiceAccountToken: false
