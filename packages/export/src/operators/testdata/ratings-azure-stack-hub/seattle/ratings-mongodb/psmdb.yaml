# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: psmdb.percona.com/v1
kind: PerconaServerMongoDB
metadata:
  name: ratings-mongodb
  namespace: ratingsapp
spec:
  crVersion: "1.23.0"
  image: ratingscontoso.azurecr.io/percona/percona-server-mongodb:8.0.19-7
  unmanaged: false
  updateStrategy: SmartUpdate
  upgradeOptions:
    apply: disabled
  unsafeFlags:
    replsetSize: true
  tls:
    mode: requireTLS
    certManagementPolicy: userProvidedOnly
  secrets:
    users: ratings-mongodb-users
    ssl: ratings-mongodb-ssl
    sslInternal: ratings-mongodb-ssl-internal
    encryptionKey: ratings-mongodb-encryption-key
    keyFile: ratings-mongodb-keyfile
  initContainerSecurityContext:
    allowPrivilegeEscalation: false
    capabilities:
      drop:
        - ALL
    runAsNonRoot: true
  replsets:
    - name: rs0
      size: 2
      resources:
        requests:
          cpu: 500m
          memory: 512Mi
        limits:
          memory: 2Gi
      podSecurityContext:
        runAsNonRoot: true
        runAsUser: 1001
        fsGroup: 1001
        seccompProfile:
          type: RuntimeDefault
      containerSecurityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
            - ALL
        runAsNonRoot: true
      podDisruptionBudget:
        maxUnavailable: 1
      affinity:
        antiAffinityTopologyKey: none
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: ratings-mongodb
      volumeSpec:
        persistentVolumeClaim:
          storageClassName: managed-standard
          resources:
            requests:
              storage: 128Gi
      replsetOverrides:
        ratings-mongodb-rs0-0:
          host: "10.100.1.101:27017"
          priority: 2
        ratings-mongodb-rs0-1:
          host: "10.100.1.101:27018"
          priority: 1
      externalNodes:
        - host: "10.101.1.101"
          port: 27017
          votes: 1
          priority: 1
        - host: "10.101.1.101"
          port: 27018
          votes: 1
          priority: 1
        - host: "10.102.1.11"
          port: 27017
          votes: 1
          priority: 0
          arbiterOnly: true
  users:
    - name: ratingsdb
      db: ratingsdb
      passwordSecretRef:
        name: ratings-mongodb-app
        key: password
      roles:
        - name: readWrite
          db: ratingsdb
  backup:
    enabled: true
    image: ratingscontoso.azurecr.io/percona/percona-backup-mongodb:2.12.0
    podSecurityContext:
      runAsNonRoot: true
      runAsUser: 1001
      fsGroup: 1001
      seccompProfile:
        type: RuntimeDefault
    containerSecurityContext:
      allowPrivilegeEscalation: false
      capabilities:
        drop:
          - ALL
      runAsNonRoot: true
    storages:
      orlando:
        main: true
        type: azure
        azure:
          container: ratings-mongodb
          endpointUrl: https://ratingshubsorlando.blob.orlando.azurestack.contoso.com
          credentialsSecret: ratings-mongodb-backup-orlando
    tasks:
      - name: to-orlando
        enabled: true
        schedule: "0 2 * * *"
        storageName: orlando
        type: logical
        compressionType: gzip
        retention:
          type: count
          count: 14
          deleteFromStorage: true
    pitr:
      enabled: true
      oplogSpanMin: 5
