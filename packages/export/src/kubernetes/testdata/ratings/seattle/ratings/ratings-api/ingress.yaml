# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: ratings-api
  namespace: ratings
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-api
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
  annotations:
    nginx.org/mergeable-ingress-type: minion
spec:
  ingressClassName: nginx
  rules:
    - host: www.ratings.example
      http:
        paths:
          - path: /healthz
            pathType: Prefix
            backend:
              service:
                name: ratings-api
                port:
                  name: http
