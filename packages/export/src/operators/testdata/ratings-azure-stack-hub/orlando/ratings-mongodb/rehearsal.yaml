# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: ratings-mongodb-rehearsal
  namespace: ratingsapp
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: ratings-mongodb-rehearsal
  namespace: ratingsapp
rules:
  - apiGroups:
      - psmdb.percona.com
    resources:
      - perconaservermongodbs
    resourceNames:
      - ratings-mongodb-rehearsal
    verbs:
      - get
      - list
      - watch
      - patch
      - delete
  - apiGroups:
      - psmdb.percona.com
    resources:
      - perconaservermongodbrestores
    resourceNames:
      - ratings-mongodb-rehearsal-restore
    verbs:
      - get
      - list
      - watch
      - patch
      - delete
  - apiGroups:
      - psmdb.percona.com
    resources:
      - perconaservermongodbs
      - perconaservermongodbrestores
    verbs:
      - create
  - apiGroups:
      - ""
    resources:
      - pods
    resourceNames:
      - ratings-mongodb-rehearsal-rs0-0
    verbs:
      - get
  - apiGroups:
      - ""
    resources:
      - pods/exec
    resourceNames:
      - ratings-mongodb-rehearsal-rs0-0
    verbs:
      - create
      - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: ratings-mongodb-rehearsal
  namespace: ratingsapp
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: ratings-mongodb-rehearsal
subjects:
  - kind: ServiceAccount
    name: ratings-mongodb-rehearsal
    namespace: ratingsapp
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: ratings-mongodb-rehearsal
  namespace: ratingsapp
data:
  cluster.yaml: |
    apiVersion: psmdb.percona.com/v1
    kind: PerconaServerMongoDB
    metadata:
      name: ratings-mongodb-rehearsal
      namespace: ratingsapp
      finalizers:
        - percona.com/delete-psmdb-pvc
    spec:
      crVersion: "1.23.0"
      image: ratingscontoso.azurecr.io/percona/percona-server-mongodb:8.0.19-7
      updateStrategy: RollingUpdate
      upgradeOptions:
        apply: disabled
      unsafeFlags:
        replsetSize: true
        tls: true
      tls:
        mode: disabled
      secrets:
        users: ratings-mongodb-users
        encryptionKey: ratings-mongodb-encryption-key
      initContainerSecurityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop:
            - ALL
        runAsNonRoot: true
      replsets:
        - name: rs0
          size: 1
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
          affinity:
            antiAffinityTopologyKey: none
          volumeSpec:
            persistentVolumeClaim:
              storageClassName: managed-standard
              resources:
                requests:
                  storage: 128Gi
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
            type: azure
            azure:
              container: ratings-mongodb
              endpointUrl: https://ratingshubsorlando.blob.orlando.azurestack.contoso.com
              credentialsSecret: ratings-mongodb-backup-orlando
        pitr:
          enabled: false
  restore.yaml: |
    apiVersion: psmdb.percona.com/v1
    kind: PerconaServerMongoDBRestore
    metadata:
      name: ratings-mongodb-rehearsal-restore
      namespace: ratingsapp
    spec:
      clusterName: ratings-mongodb-rehearsal
      backupSource:
        type: logical
        destination: azure://ratings-mongodb/BACKUP_NAME
        azure:
          container: ratings-mongodb
          endpointUrl: https://ratingshubsorlando.blob.orlando.azurestack.contoso.com
          credentialsSecret: ratings-mongodb-backup-orlando
  read.js: |
    db.getSiblingDB("admin").auth(process.env.MONGODB_USER, process.env.MONGODB_PASSWORD);
    const data = db.getSiblingDB("ratingsdb");
    let documents = 0;
    for (const name of data.getCollectionNames()) documents += data.getCollection(name).find().itcount();
    documents;
  read.sh: |
    #!/bin/sh
    # Runs in the server's pod. The first two lines of the input are the login, the argument is the script to run.
    IFS= read -r MONGODB_USER
    IFS= read -r MONGODB_PASSWORD
    export MONGODB_USER MONGODB_PASSWORD
    exec mongosh --quiet --norc --eval "$1"
  rehearse.sh: |
    #!/bin/sh
    set -eu
    NAME=ratings-mongodb-rehearsal
    POD=ratings-mongodb-rehearsal-rs0-0
    PLACEHOLDER=BACKUP_NAME
    kubectl delete psmdb-restore "$NAME-restore" --ignore-not-found --wait
    kubectl delete psmdb "$NAME" --ignore-not-found --wait
    kubectl apply --filename /rehearsal/cluster.yaml
    kubectl wait "psmdb/$NAME" --for='jsonpath={.status.state}=ready' --timeout=4h
    # The agent lists the object store at startup, so wait for the latest backup to appear.
    backup=
    for _ in $(seq 60); do
      backup=$(kubectl exec "$POD" --container backup-agent -- pbm list --out json | jq --raw-output '[.snapshots[]? | select(.status == "done")] | sort_by(.restoreTo) | last | .name // empty')
      [ -z "$backup" ] || break
      sleep 10
    done
    [ -n "$backup" ]
    sed "s/$PLACEHOLDER/$backup/" /rehearsal/restore.yaml | kubectl apply --filename -
    kubectl wait "psmdb-restore/$NAME-restore" --for='jsonpath={.status.state}=ready' --timeout=4h
    # Pass the login on standard input. Arguments would appear in the API server's audit log and the process list.
    documents=$(printf '%s\n' "$MONGODB_USER" "$MONGODB_PASSWORD" | kubectl exec --stdin "$POD" --container mongod -- sh -c "$(cat /rehearsal/read.sh)" read.sh "$(cat /rehearsal/read.js)")
    echo "restored $backup and read: $documents documents"
    [ "$documents" -gt 0 ]
    kubectl delete psmdb-restore "$NAME-restore" --wait
    kubectl delete psmdb "$NAME" --wait
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: ratings-mongodb-rehearsal
  namespace: ratingsapp
spec:
  podSelector:
    matchLabels:
      holdfast.dev/rehearsal: ratings-mongodb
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
  name: ratings-mongodb-rehearsal
  namespace: ratingsapp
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
            holdfast.dev/rehearsal: ratings-mongodb
        spec:
          serviceAccountName: ratings-mongodb-rehearsal
          restartPolicy: Never
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            seccompProfile:
              type: RuntimeDefault
          containers:
            - name: rehearsal
              image: ratingscontoso.azurecr.io/alpine/k8s:1.34.1
              command:
                - sh
                - /rehearsal/rehearse.sh
              env:
                - name: HOME
                  value: /tmp
                - name: MONGODB_USER
                  valueFrom:
                    secretKeyRef:
                      name: ratings-mongodb-users
                      key: MONGODB_DATABASE_ADMIN_USER
                - name: MONGODB_PASSWORD
                  valueFrom:
                    secretKeyRef:
                      name: ratings-mongodb-users
                      key: MONGODB_DATABASE_ADMIN_PASSWORD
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
                name: ratings-mongodb-rehearsal
            - name: tmp
              emptyDir: {}
