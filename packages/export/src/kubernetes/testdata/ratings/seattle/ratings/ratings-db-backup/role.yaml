# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ratings-db-backup
  namespace: ratings
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-db-backup
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    resourceNames:
      - ratings-db-backups
    verbs:
      - get
      - patch
