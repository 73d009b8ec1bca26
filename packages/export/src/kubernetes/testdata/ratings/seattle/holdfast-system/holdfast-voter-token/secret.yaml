# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: Secret
metadata:
  name: holdfast-voter-token
  namespace: holdfast-system
  labels:
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
  annotations:
    kubernetes.io/service-account.name: holdfast-voter
type: kubernetes.io/service-account-token
