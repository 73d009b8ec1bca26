# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: www.ratings.contoso.com
  namespace: ratingsapp
  labels:
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: seattle
  annotations:
    nginx.org/mergeable-ingress-type: master
spec:
  ingressClassName: nginx
  tls:
    - hosts:
        - www.ratings.contoso.com
      secretName: ratings-tls
  rules:
    - host: www.ratings.contoso.com
