# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: invoices
  namespace: shop
  labels:
    app.kubernetes.io/component: application
    app.kubernetes.io/instance: shop
    app.kubernetes.io/name: invoices
    app.kubernetes.io/part-of: shop
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: shop
    holdfast.dev/site: north
    app.kubernetes.io/version: "2.1"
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
            app.kubernetes.io/managed-by: holdfast
            holdfast.dev/fleet: shop
            holdfast.dev/site: north
            app.kubernetes.io/version: "2.1"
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
              image: registry.example/worker:2.1
              env:
                - name: REGION
                  value: north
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
              resources:
                requests:
                  cpu: 100m
                  memory: 64Mi
                limits:
                  memory: 128Mi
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
