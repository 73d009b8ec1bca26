# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: holdfast-voter
  namespace: holdfast-registers
  labels:
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - create
  - apiGroups:
      - ""
    resources:
      - configmaps
    resourceNames:
      - holdfast-register-ratings-db
    verbs:
      - get
      - update
      - delete
