# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: Service
metadata:
  name: ratings-db-backup-peering
  namespace: ratings
  labels:
    app.kubernetes.io/component: database
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-db-backup
    app.kubernetes.io/part-of: ratings
    app.kubernetes.io/managed-by: holdfast
    holdfast.dev/fleet: ratings
    holdfast.dev/site: seattle
spec:
  selector:
    app.kubernetes.io/instance: ratings
    app.kubernetes.io/name: ratings-db-backup
  type: LoadBalancer
  externalTrafficPolicy: Local
  loadBalancerIP: "10.10.0.12"
  ports:
    - name: backups
      port: 9000
      targetPort: backups
      protocol: TCP
