# MongoDB operator, needed if you use databases/ instead of the plain replica set.
# Chart psmdb-operator 1.23.0 from https://percona.github.io/percona-helm-charts
image:
  repository: ratingscontoso.azurecr.io/percona/percona-server-mongodb-operator
  tag: "1.23.0"
watchNamespace: ratingsapp
disableTelemetry: true
