# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: ratings-db-ca
  namespace: ratings
spec:
  ca:
    secretName: ratings-db-ca
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ratings-db-server
  namespace: ratings
spec:
  secretName: ratings-db-server
  secretTemplate:
    labels:
      cnpg.io/reload: ""
  commonName: ratings-db
  dnsNames:
    - ratings-db-rw
    - ratings-db-rw.ratings
    - ratings-db-rw.ratings.svc
    - ratings-db-rw.ratings.svc.cluster.local
    - ratings-db-ro
    - ratings-db-ro.ratings
    - ratings-db-ro.ratings.svc
    - ratings-db-ro.ratings.svc.cluster.local
    - ratings-db-r
    - ratings-db-r.ratings
    - ratings-db-r.ratings.svc
    - ratings-db-r.ratings.svc.cluster.local
  ipAddresses:
    - "10.10.0.12"
  usages:
    - digital signature
    - key encipherment
    - server auth
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: ratings-db-ca
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: ratings-db-replication
  namespace: ratings
spec:
  secretName: ratings-db-replication
  secretTemplate:
    labels:
      cnpg.io/reload: ""
  commonName: streaming_replica
  usages:
    - digital signature
    - key encipherment
    - client auth
  privateKey:
    algorithm: ECDSA
    size: 256
    rotationPolicy: Always
  issuerRef:
    group: cert-manager.io
    kind: Issuer
    name: ratings-db-ca
