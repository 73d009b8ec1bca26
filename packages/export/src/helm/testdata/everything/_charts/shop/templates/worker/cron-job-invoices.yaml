{{- $component := index .Values.components "worker" }}
{{- if has "invoices" $component.cronJobs }}
apiVersion: batch/v1
kind: CronJob
metadata:
  name: invoices
  namespace: {{ .Release.Namespace }}
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: invoices
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: {{ .Release.Service }}
    holdfast.dev/fleet: shop
    holdfast.dev/site: {{ .Values.site | quote }}
    app.kubernetes.io/version: {{ $component.image.tag | quote }}
spec:
  schedule: "0 6 * * 1-5"
  timeZone: Europe/Berlin
  concurrencyPolicy: Forbid
  jobTemplate:
    metadata:
      labels:
        holdfast.dev/follows-primary-of: orders
    spec:
      suspend: true
      template:
        metadata:
          labels:
            app.kubernetes.io/component: application
            app.kubernetes.io/instance: shop
            app.kubernetes.io/name: invoices
            app.kubernetes.io/part-of: shop
            app.kubernetes.io/managed-by: {{ .Release.Service }}
            holdfast.dev/fleet: shop
            holdfast.dev/site: {{ .Values.site | quote }}
            app.kubernetes.io/version: {{ $component.image.tag | quote }}
            holdfast.dev/jobs-of: worker
          annotations:
            holdfast.dev/database-sites: south north
        spec:
          serviceAccountName: worker
          automountServiceAccountToken: false
          enableServiceLinks: false
          imagePullSecrets:
            - name: registry-login
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            runAsGroup: 65534
            fsGroup: 65534
            fsGroupChangePolicy: OnRootMismatch
            seccompProfile:
              type: RuntimeDefault
          terminationGracePeriodSeconds: 0
          volumes:
            - name: orders-ca
              secret:
                secretName: orders-app
                items:
                  - key: ca.crt
                    path: ca.crt
          restartPolicy: Never
          containers:
            - name: worker
              image: {{ printf "%s:%s" $component.image.repository $component.image.tag | quote }}
              env:
                - name: REGION
                  value: {{ index $component.configuration "REGION" | quote }}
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
                  value: /etc/holdfast/orders/ca.crt
                - name: NODE_EXTRA_CA_CERTS
                  value: /etc/holdfast/orders/ca.crt
                - name: ORDERS
                  valueFrom:
                    secretKeyRef:
                      name: orders-app
                      key: uri
              resources: {{- toYaml $component.resources | nindent 16 }}
              securityContext:
                allowPrivilegeEscalation: false
                capabilities:
                  drop:
                    - ALL
              volumeMounts:
                - name: orders-ca
                  mountPath: /etc/holdfast/orders
                  readOnly: true
              args:
                - invoices
{{- end }}
