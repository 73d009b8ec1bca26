# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata:
  name: ratings-db
  namespace: ratings
spec:
  imageName: ghcr.io/cloudnative-pg/postgresql:18.3-minimal-trixie
  instances: 1
  enablePDB: false
  storage:
    size: 10Gi
  resources:
    requests:
      cpu: 500m
      memory: 256Mi
    limits:
      memory: 1Gi
  certificates:
    serverCASecret: ratings-db-server
    serverTLSSecret: ratings-db-server
    clientCASecret: ratings-db-replication
    replicationTLSSecret: ratings-db-replication
  bootstrap:
    initdb:
      database: ratings
      owner: ratings
      secret:
        name: ratings-db-app
  replica:
    self: seattle
    primary: seattle
    source: portland
  externalClusters:
    - name: seattle
      connectionParameters:
        host: "10.10.0.12"
        port: "5432"
        user: streaming_replica
        dbname: postgres
        sslmode: verify-full
        application_name: seattle
      sslKey:
        name: ratings-db-replication
        key: tls.key
      sslCert:
        name: ratings-db-replication
        key: tls.crt
      sslRootCert:
        name: ratings-db-replication
        key: ca.crt
    - name: portland
      connectionParameters:
        host: "10.20.0.12"
        port: "5432"
        user: streaming_replica
        dbname: postgres
        sslmode: verify-full
        application_name: seattle
      sslKey:
        name: ratings-db-replication
        key: tls.key
      sslCert:
        name: ratings-db-replication
        key: tls.crt
      sslRootCert:
        name: ratings-db-replication
        key: ca.crt
  postgresql:
    synchronous:
      method: any
      number: 1
      maxStandbyNamesFromCluster: 0
      standbyNamesPost:
        - portland
      dataDurability: required
  plugins:
    - name: barman-cloud.cloudnative-pg.io
      isWALArchiver: true
      parameters:
        barmanObjectName: ratings-db-backup
        serverName: seattle
