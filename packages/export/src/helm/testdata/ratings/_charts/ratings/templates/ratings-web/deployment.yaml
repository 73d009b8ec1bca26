{{- $component := index .Values.components "ratings-web" }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ratings-web
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-web
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings
    holdfast.dev/site: {{ .Values.site | quote }}
    app.kubernetes.io/version: {{ $component.image.tag | quote }}
spec:
  replicas: {{ $component.replicas }}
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
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        holdfast.dev/fleet: ratings
        holdfast.dev/site: {{ .Values.site | quote }}
        app.kubernetes.io/version: {{ $component.image.tag | quote }}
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
          image: {{ printf "%s:%s" $component.image.repository $component.image.tag | quote }}
          ports:
            - name: http
              containerPort: 8080
              protocol: TCP
          envFrom:
            - configMapRef:
                name: {{ $component.configuration | toJson | sha256sum | trunc 10 | printf "ratings-web-%s" | quote }}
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
          resources: {{- toYaml $component.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
