# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: ratings-mongodb-ca
  namespace: ratingsapp
spec:
  ca:
    secretName: ratings-mongodb-ca
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ratings-mongodb-ssl
  namespace: ratingsapp
spec:
  secretName: ratings-mongodb-ssl
  commonName: ratings-mongodb
  subject:
    organizations:
      - holdfast
  dnsNames:
    - localhost
    - ratings-mongodb-rs0
    - ratings-mongodb-rs0.ratingsapp
    - ratings-mongodb-rs0.ratingsapp.svc
    - ratings-mongodb-rs0.ratingsapp.svc.cluster.local
    - "*.ratings-mongodb-rs0.ratingsapp.svc.cluster.local"
  ipAddresses:
    - "10.100.1.101"
  usages:
    - digital signature
    - key encipherment
    - server auth
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: ratings-mongodb-ca
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ratings-mongodb-ssl-internal
  namespace: ratingsapp
spec:
  secretName: ratings-mongodb-ssl-internal
  commonName: ratings-mongodb
  subject:
    organizations:
      - holdfast
  dnsNames:
    - localhost
    - ratings-mongodb-rs0
    - ratings-mongodb-rs0.ratingsapp
    - ratings-mongodb-rs0.ratingsapp.svc
    - ratings-mongodb-rs0.ratingsapp.svc.cluster.local
    - "*.ratings-mongodb-rs0.ratingsapp.svc.cluster.local"
  ipAddresses:
    - "10.100.1.101"
  usages:
    - digital signature
    - key encipherment
    - server auth
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: ratings-mongodb-ca
