{{- $component := index .Values.components "ratings-api" }}
{{- if .Values.migrate }}
apiVersion: batch/v1
kind: Job
spec:
  backoffLimit: 0
  template:
    metadata:
      labels:
        app.kubernetes.io/component: application
        app.kubernetes.io/instance: ratings-bank
        app.kubernetes.io/name: ratings-api-migration-8af2fd60
        app.kubernetes.io/part-of: ratings
        app.kubernetes.io/managed-by: {{ .Release.Service }}
        holdfast.dev/fleet: ratings-bank
        holdfast.dev/site: {{ .Values.site | quote }}
        app.kubernetes.io/version: {{ $component.image.tag | quote }}
        holdfast.dev/jobs-of: ratings-api
      annotations:
        holdfast.dev/database-sites: seattle orlando denver
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      imagePullSecrets:
        - name: registry-pull
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      terminationGracePeriodSeconds: 30
      volumes:
        - name: ratings-db-ca
          secret:
            secretName: ratings-db-app
            items:
              - key: ca.crt
                path: ca.crt
      restartPolicy: Never
      containers:
        - name: ratings-api
          image: {{ printf "%s:%s" $component.image.repository $component.image.tag | quote }}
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
          resources: {{- toYaml $component.resources | nindent 12 }}
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: ratings-db-ca
              mountPath: /etc/holdfast/ratings-db
              readOnly: true
          args:
            - migrate
metadata:
  name: ratings-api-migration-8af2fd60
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: ratings-bank
    app.kubernetes.io/name: ratings-api-migration-8af2fd60
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: ratings-bank
    holdfast.dev/site: {{ .Values.site | quote }}
    app.kubernetes.io/version: {{ $component.image.tag | quote }}
    holdfast.dev/migration-of: ratings-api
  annotations:
    holdfast.dev/store: ratings-db
    helm.sh/hook: "post-install,pre-upgrade"
    helm.sh/hook-delete-policy: before-hook-creation
{{- end }}
