# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ratings-api
  namespace: ratings
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-api
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
    app.kubernetes.io/version: "0.1.0"
spec:
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/instance: ratings
      app.kubernetes.io/name: ratings-api
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/component: application
        app.kubernetes.io/instance: ratings
        app.kubernetes.io/name: ratings-api
        app.kubernetes.io/part-of: ratings
        app.kubernetes.io/managed-by: holdfast
        holdfast.dev/fleet: ratings
        holdfast.dev/site: seattle
        app.kubernetes.io/version: "0.1.0"
      annotations:
        holdfast.dev/database-sites: seattle portland
    spec:
      serviceAccountName: ratings-api
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: ratings
              app.kubernetes.io/name: ratings-api
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: ratings
              app.kubernetes.io/name: ratings-api
      containers:
        - name: ratings-api
          image: holdfast.example/ratings-api:0.1.0
          ports:
            - name: http
              containerPort: 3000
              protocol: TCP
          envFrom:
            - configMapRef:
                name: ratings-api-e74a0ad995
          env:
            - name: POD_IP
              valueFrom:
                fieldRef:
                  fieldPath: status.podIP
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: PGSSLMODE
              value: verify-full
            - name: PGSSLROOTCERT
              value: /etc/holdfast/ratings-db/ca.crt
            - name: NODE_EXTRA_CA_CERTS
              value: /etc/holdfast/ratings-db/ca.crt
            - name: DATABASE_URL
              valueFrom:
                secretKeyRef:
                  name: ratings-db-app
                  key: uri
            - name: DATABASE_READ_URL
              valueFrom:
                secretKeyRef:
                  name: ratings-db-app
                  key: read-uri
          readinessProbe:
            httpGet:
              path: /healthz
              port: http
            initialDelaySeconds: 0
            periodSeconds: 2
            timeoutSeconds: 1
            failureThreshold: 3
          livenessProbe:
            httpGet:
              path: /livez
              port: http
            initialDelaySeconds: 0
            periodSeconds: 10
            timeoutSeconds: 1
            failureThreshold: 3
          lifecycle:
            preStop:
              sleep:
                seconds: 5
          resources:
            requests:
              cpu: 250m
              memory: 64Mi
            limits:
              cpu: 500m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: ratings-db-ca
              mountPath: /etc/holdfast/ratings-db
              readOnly: true
      volumes:
        - name: ratings-db-ca
          secret:
            secretName: ratings-db-app
            items:
              - key: ca.crt
                path: ca.crt
