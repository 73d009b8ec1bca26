# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
apiVersion: v1
kind: Service
metadata:
  name: ratings-db-peering
  namespace: ratings
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  loadBalancerIP: "10.10.0.12"
  selector:
    cnpg.io/cluster: ratings-db
    cnpg.io/instanceRole: primary
  ports:
    - name: postgresql
      port: 5432
      targetPort: 5432
      protocol: TCP
