# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ratings-db
  namespace: ratings
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-db
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
    app.kubernetes.io/version: "0.1.0"
spec:
  replicas: 1
  serviceName: ratings-db
  selector:
    matchLabels:
      app.kubernetes.io/instance: ratings
      app.kubernetes.io/name: ratings-db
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
        app.kubernetes.io/name: ratings-db
        app.kubernetes.io/part-of: ratings
        app.kubernetes.io/managed-by: holdfast
        holdfast.dev/fleet: ratings
        holdfast.dev/site: seattle
        app.kubernetes.io/version: "0.1.0"
    spec:
      serviceAccountName: ratings-db
      automountServiceAccountToken: true
      enableServiceLinks: false
      priorityClassName: system-cluster-critical
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 60
      containers:
        - name: postgres
          image: holdfast.example/holdfast-postgres:0.1.0
          ports:
            - name: postgresql
              containerPort: 5432
              protocol: TCP
            - name: agent
              containerPort: 8432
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
            - name: AGENT_PORT
              value: "8432"
            - name: VOLUME_BYTES
              value: "10737418240"
            - name: DATABASE_OPTIONS
              value: "{\"memoryBytes\":1073741824}"
            - name: ENDPOINT_SLICE
              value: /apis/discovery.k8s.io/v1/namespaces/ratings/endpointslices/ratings-db-rw-primary
            - name: RESTORED_HOST
              value: ratings-db-restored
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
          readinessProbe:
            httpGet:
              path: /readyz
              port: agent
              scheme: HTTPS
            periodSeconds: 2
            timeoutSeconds: 2
            failureThreshold: 2
          livenessProbe:
            httpGet:
              path: /livez
              port: agent
              scheme: HTTPS
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          resources:
            requests:
              cpu: 500m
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
          app.kubernetes.io/name: ratings-db
      spec:
        accessModes:
          - ReadWriteOnce
        resources:
          requests:
            storage: 10Gi
