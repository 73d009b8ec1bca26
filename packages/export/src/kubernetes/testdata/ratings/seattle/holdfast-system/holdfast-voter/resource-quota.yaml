# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: ResourceQuota
metadata:
  name: holdfast-voter
  namespace: holdfast-registers
  labels:
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
spec:
  hard:
    configmaps: "21"
    pods: "0"
