# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: barmancloud.cnpg.io/v1
kind: ObjectStore
metadata:
  name: ratings-db-rehearsal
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
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ratings-db-rehearsal
  namespace: ratings
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ratings-db-rehearsal
  namespace: ratings
rules:
  - apiGroups:
      - postgresql.cnpg.io
    resources:
      - clusters
    resourceNames:
      - ratings-db-rehearsal
    verbs:
      - get
      - list
      - watch
      - patch
      - delete
  - apiGroups:
      - postgresql.cnpg.io
    resources:
      - clusters
    verbs:
      - create
  - apiGroups:
      - ""
    resources:
      - pods
    resourceNames:
      - ratings-db-rehearsal-1
    verbs:
      - get
  - apiGroups:
      - ""
    resources:
      - pods/exec
    resourceNames:
      - ratings-db-rehearsal-1
    verbs:
      - create
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ratings-db-rehearsal
  namespace: ratings
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ratings-db-rehearsal
subjects:
  - kind: ServiceAccount
    name: ratings-db-rehearsal
    namespace: ratings
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ratings-db-rehearsal
  namespace: ratings
data:
  cluster.yaml: |
    apiVersion: postgresql.cnpg.io/v1
    kind: Cluster
    metadata:
      name: ratings-db-rehearsal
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
      bootstrap:
        recovery:
          source: archive
          database: ratings
          owner: ratings
          secret:
            name: ratings-db-app
      externalClusters:
        - name: archive
          plugin:
            name: barman-cloud.cloudnative-pg.io
            parameters:
              barmanObjectName: ratings-db-rehearsal
              serverName: seattle
  rehearse.sh: |
    #!/bin/sh
    set -eu
    NAME=ratings-db-rehearsal
    DATABASE=ratings
    # Reads every row of every table.
    query="select coalesce(sum((xpath('/row/c/text()', query_to_xml(format('select count(*) as c from %I.%I', schemaname, relname), false, true, '')))[1]::text::bigint), 0) from pg_stat_user_tables"
    kubectl delete clusters.postgresql.cnpg.io "$NAME" --ignore-not-found --wait
    kubectl apply --filename /rehearsal/cluster.yaml
    kubectl wait "clusters.postgresql.cnpg.io/$NAME" --for=condition=Ready --timeout=4h
    rows=$(kubectl exec "$NAME-1" --container postgres -- psql --no-psqlrc --tuples-only --no-align --dbname "$DATABASE" --command "$query")
    echo "restored and read: $rows rows"
    [ "$rows" -gt 0 ]
    kubectl delete clusters.postgresql.cnpg.io "$NAME" --wait
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ratings-db-rehearsal
  namespace: ratings
spec:
  podSelector:
    matchLabels:
      holdfast.dev/rehearsal: ratings-db
  policyTypes:
    - Egress
  egress:
    - ports:
        - port: 443
          protocol: TCP
        - port: 6443
          protocol: TCP
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: ratings-db-rehearsal
  namespace: ratings
spec:
  schedule: "0 6 * * 0"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  successfulJobsHistoryLimit: 1
  failedJobsHistoryLimit: 3
  jobTemplate:
    spec:
      backoffLimit: 0
      activeDeadlineSeconds: 21600
      template:
        metadata:
          labels:
            holdfast.dev/rehearsal: ratings-db
        spec:
          serviceAccountName: ratings-db-rehearsal
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            seccompProfile:
              type: RuntimeDefault
          containers:
            - name: rehearsal
              image: docker.io/alpine/k8s:1.34.1
              command:
                - sh
                - /rehearsal/rehearse.sh
              env:
                - name: HOME
                  value: /tmp
              resources:
                requests:
                  cpu: 50m
                  memory: 64Mi
                limits:
                  memory: 256Mi
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
                readOnlyRootFilesystem: true
              volumeMounts:
                - name: rehearsal
                  mountPath: /rehearsal
                  readOnly: true
                - name: tmp
                  mountPath: /tmp
          volumes:
            - name: rehearsal
              configMap:
                name: ratings-db-rehearsal
            - name: tmp
              emptyDir: {}
