# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: ratings-web
  namespace: ratings
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-web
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
          - path: /
            pathType: Prefix
            backend:
              service:
                name: ratings-web
                port:
                  name: http
