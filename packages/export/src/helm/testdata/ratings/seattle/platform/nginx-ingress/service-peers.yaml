apiVersion: v1
kind: Service
metadata:
  name: nginx-ingress-peers
  namespace: ingress
spec:
  type: LoadBalancer
  externalTrafficPolicy: Local
  loadBalancerIP: "10.10.0.10"
  selector:
    app.kubernetes.io/name: nginx-ingress
    app.kubernetes.io/instance: nginx-ingress
  ports:
    - name: http
      port: 80
      targetPort: 80
      protocol: TCP
    - name: https
      port: 443
      targetPort: 443
      protocol: TCP
