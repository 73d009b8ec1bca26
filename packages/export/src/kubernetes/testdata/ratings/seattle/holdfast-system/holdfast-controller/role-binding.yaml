# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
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
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: holdfast-controller
subjects:
  - kind: ServiceAccount
    name: holdfast-controller
    namespace: holdfast-system
