# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: www.ratings.example
  namespace: ratings
  labels:
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
  annotations:
    nginx.org/mergeable-ingress-type: master
spec:
  ingressClassName: nginx
  rules:
    - host: www.ratings.example
