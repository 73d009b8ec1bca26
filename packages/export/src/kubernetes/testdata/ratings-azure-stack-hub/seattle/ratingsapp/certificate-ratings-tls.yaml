# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ratings-tls
  namespace: ratingsapp
  labels:
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: seattle
spec:
  secretName: ratings-tls
  dnsNames:
    - www.ratings.contoso.com
  issuerRef:
    group: cert-manager.io
    kind: ClusterIssuer
    name: letsencrypt
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
