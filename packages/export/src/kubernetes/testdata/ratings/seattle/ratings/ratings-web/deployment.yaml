# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ratings-web
  namespace: ratings
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-web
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
      app.kubernetes.io/name: ratings-web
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
        app.kubernetes.io/name: ratings-web
        app.kubernetes.io/part-of: ratings
        app.kubernetes.io/managed-by: holdfast
        holdfast.dev/fleet: ratings
        holdfast.dev/site: seattle
        app.kubernetes.io/version: "0.1.0"
    spec:
      serviceAccountName: ratings-web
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
              app.kubernetes.io/name: ratings-web
        - maxSkew: 1
          topologyKey: topology.kubernetes.io/zone
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app.kubernetes.io/instance: ratings
              app.kubernetes.io/name: ratings-web
      containers:
        - name: ratings-web
          image: holdfast.example/ratings-web:0.1.0
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
          envFrom:
            - configMapRef:
                name: ratings-web-126d9d732f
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
            httpGet:
              path: /readyz
              port: http
            initialDelaySeconds: 0
            periodSeconds: 5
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
              cpu: 100m
              memory: 64Mi
            limits:
              cpu: 500m
              memory: 256Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
