# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: ratings-mongodb-arbiter
  namespace: ratingsapp
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: ratings-hubs
    app.kubernetes.io/name: ratings-mongodb
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings-hubs
    holdfast.dev/site: azure-central
    app.kubernetes.io/version: "8.0"
    holdfast.dev/members: ratings-mongodb-arbiter
spec:
  replicas: 1
  serviceName: ratings-mongodb-arbiter
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/instance: ratings-hubs
      app.kubernetes.io/name: ratings-mongodb
      holdfast.dev/members: ratings-mongodb-arbiter
  updateStrategy:
    type: RollingUpdate
  persistentVolumeClaimRetentionPolicy:
    whenDeleted: Retain
    whenScaled: Retain
  template:
    metadata:
      labels:
        app.kubernetes.io/component: database
        app.kubernetes.io/instance: ratings-hubs
        app.kubernetes.io/name: ratings-mongodb
        app.kubernetes.io/part-of: ratings
        app.kubernetes.io/managed-by: holdfast
        holdfast.dev/fleet: ratings-hubs
        holdfast.dev/site: azure-central
        app.kubernetes.io/version: "8.0"
        holdfast.dev/members: ratings-mongodb-arbiter
    spec:
      serviceAccountName: ratings-mongodb-arbiter
      automountServiceAccountToken: false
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
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: ratings-hubs
              app.kubernetes.io/name: ratings-mongodb
              holdfast.dev/members: ratings-mongodb-arbiter
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: ratings-hubs
              app.kubernetes.io/name: ratings-mongodb
              holdfast.dev/members: ratings-mongodb-arbiter
      containers:
        - name: mongodb
          image: ratingscontoso.azurecr.io/mongo:8.0
          args:
            - mongod
            - "--replSet=rs0"
            - "--bind_ip_all"
            - "--port=27017"
            - "--dbpath=/data/db"
            - "--auth"
            - "--clusterAuthMode=x509"
            - "--tlsMode=requireTLS"
            - "--tlsCertificateKeyFile=/etc/mongodb/tls/tls-combined.pem"
            - "--tlsCAFile=/etc/mongodb/tls/ca.crt"
            - "--tlsAllowConnectionsWithoutCertificates"
            - "--nounixsocket"
          ports:
            - name: mongodb
              containerPort: 27017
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
          readinessProbe:
            tcpSocket:
              port: mongodb
            periodSeconds: 5
            timeoutSeconds: 2
            failureThreshold: 3
          livenessProbe:
            tcpSocket:
              port: mongodb
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 12
          resources:
            requests:
              cpu: 500m
              memory: 512Mi
            limits:
              memory: 2Gi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: data
              mountPath: /data/db
            - name: tls
              mountPath: /etc/mongodb/tls
              readOnly: true
            - name: tmp
              mountPath: /tmp
      volumes:
        - name: tls
          secret:
            secretName: ratings-mongodb-tls
        - name: tmp
          emptyDir: {}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
        labels:
          app.kubernetes.io/instance: ratings-hubs
          app.kubernetes.io/name: ratings-mongodb
          holdfast.dev/members: ratings-mongodb-arbiter
      spec:
        accessModes:
          - ReadWriteOnce
        storageClassName: managed-csi
        resources:
          requests:
            storage: 1Gi
