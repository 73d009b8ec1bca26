# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ratings-db
  namespace: ratings
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-db
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ratings-db
subjects:
  - kind: ServiceAccount
    name: ratings-db
    namespace: ratings
