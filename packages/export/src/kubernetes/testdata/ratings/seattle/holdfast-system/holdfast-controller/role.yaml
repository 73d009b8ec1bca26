# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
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
rules:
  - apiGroups:
      - ""
    resources:
      - configmaps
    verbs:
      - get
      - list
      - watch
      - create
      - update
      - patch
  - apiGroups:
      - ""
    resources:
      - secrets
    resourceNames:
      - holdfast-peer-portland
      - holdfast-peer-boise
    verbs:
      - get
  - apiGroups:
      - coordination.k8s.io
    resources:
      - leases
    verbs:
      - create
  - apiGroups:
      - coordination.k8s.io
    resources:
      - leases
    resourceNames:
      - holdfast-controller
    verbs:
      - get
      - list
      - watch
      - update
