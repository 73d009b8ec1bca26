# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: ratings-db-backup
  namespace: ratings
spec:
  retentionPolicy: "14d"
  configuration:
    destinationPath: s3://ratings-db/
    endpointURL: https://10.20.0.12:9000
    s3Credentials:
      accessKeyId:
        name: ratings-db-backup-portland
        key: AWS_ACCESS_KEY_ID
      secretAccessKey:
        name: ratings-db-backup-portland
        key: AWS_SECRET_ACCESS_KEY
    data:
      compression: gzip
    wal:
      compression: gzip
---
apiVersion: postgresql.cnpg.io/v1
kind: ScheduledBackup
metadata:
  name: ratings-db
  namespace: ratings
spec:
  schedule: "0 0 2 * * *"
  backupOwnerReference: self
  cluster:
    name: ratings-db
  method: plugin
  pluginConfiguration:
    name: barman-cloud.cloudnative-pg.io
