# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ratings-db-backup
  namespace: ratings
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-db-backup
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
    app.kubernetes.io/version: "0.1.0"
spec:
  replicas: 1
  serviceName: ratings-db-backup
  selector:
    matchLabels:
      app.kubernetes.io/instance: ratings
      app.kubernetes.io/name: ratings-db-backup
  updateStrategy:
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    metadata:
      labels:
        app.kubernetes.io/component: database
        app.kubernetes.io/instance: ratings
        app.kubernetes.io/name: ratings-db-backup
        app.kubernetes.io/part-of: ratings
        app.kubernetes.io/managed-by: holdfast
        holdfast.dev/fleet: ratings
        holdfast.dev/site: seattle
        app.kubernetes.io/version: "0.1.0"
    spec:
      serviceAccountName: ratings-db-backup
      automountServiceAccountToken: true
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: backups
          image: holdfast.example/holdfast-postgres:0.1.0
          ports:
            - name: backups
              containerPort: 9000
              protocol: TCP
            - name: postgresql
              containerPort: 5432
              protocol: TCP
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: NODE_NAME
              value: seattle
            - name: DATA_DIR
              value: /var/lib/holdfast
            - name: LISTEN_ADDRESS
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: PGPORT
              value: "5432"
            - name: VOLUME_BYTES
              value: "42949672960"
            - name: DATABASE_OPTIONS
              value: "{\"memoryBytes\":402653184}"
            - name: DATABASE
              value: ratings
            - name: OWNER
              value: ratings
            - name: APPLICATION_LOGIN_DIR
              value: /etc/holdfast/secrets/application
            - name: SYSTEM_LOGIN_DIR
              value: /etc/holdfast/secrets/system
            - name: TLS_DIR
              value: /etc/holdfast/secrets/tls
            - name: BACKUP_ACCESS_DIR
              value: /etc/holdfast/secrets/backup
            - name: BACKUP_MAP
              value: /api/v1/namespaces/ratings/configmaps/ratings-db-backups
            - name: BACKUP_PLAN
              value: |-
                {"store":"ratings-db","server":{"host":"ratings-db","port":5432,"name":"seattle.ratings-db.holdfast.internal"},"schedule":"0 2 * * *","keep":14,"rehearsal":"0 6 * * 0","recipients":[],"targets":[{"name":"portland","kind":"site","host":"10.20.0.12","port":9000,"serverName":"portland.ratings-db.holdfast.internal","senders":["seattle"]}]}
          readinessProbe:
            httpGet:
              path: /livez
              port: backups
              scheme: HTTPS
            periodSeconds: 5
            timeoutSeconds: 5
          livenessProbe:
            httpGet:
              path: /livez
              port: backups
              scheme: HTTPS
            periodSeconds: 30
            timeoutSeconds: 10
            failureThreshold: 6
          resources:
            requests:
              cpu: 100m
              memory: 256Mi
            limits:
              memory: 1Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: data
              mountPath: /var/lib/holdfast
            - name: shared-memory
              mountPath: /dev/shm
            - name: application-secret
              mountPath: /etc/holdfast/secrets/application
              readOnly: true
            - name: system-secret
              mountPath: /etc/holdfast/secrets/system
              readOnly: true
            - name: tls-secret
              mountPath: /etc/holdfast/secrets/tls
              readOnly: true
            - name: backup-secret
              mountPath: /etc/holdfast/secrets/backup
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: application-secret
          secret:
            secretName: ratings-db-app
            defaultMode: 288
        - name: system-secret
          secret:
            secretName: ratings-db-system
            defaultMode: 288
        - name: tls-secret
          secret:
            secretName: ratings-db-tls
            defaultMode: 288
        - name: backup-secret
          secret:
            secretName: ratings-db-backup
            defaultMode: 288
        - name: shared-memory
          emptyDir:
            medium: Memory
            sizeLimit: 256Mi
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          app.kubernetes.io/instance: ratings
          app.kubernetes.io/name: ratings-db-backup
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 40Gi
