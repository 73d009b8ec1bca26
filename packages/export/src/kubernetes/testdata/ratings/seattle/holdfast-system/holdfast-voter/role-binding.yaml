# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: holdfast-voter
  namespace: holdfast-registers
  labels:
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: holdfast-voter
subjects:
  - kind: ServiceAccount
    name: holdfast-voter
    namespace: holdfast-system
