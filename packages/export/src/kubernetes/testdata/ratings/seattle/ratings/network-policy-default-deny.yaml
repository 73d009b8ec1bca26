# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: default-deny
  namespace: ratings
  labels:
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
spec:
  podSelector: {}
  policyTypes:
    - Ingress
    - Egress
