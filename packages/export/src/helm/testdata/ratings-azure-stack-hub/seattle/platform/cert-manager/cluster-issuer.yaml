apiVersion: cert-manager.io/v1
kind: ClusterIssuer
metadata:
  name: letsencrypt
spec:
  acme:
    server: https://acme-v02.api.letsencrypt.org/directory
    email: hostmaster@contoso.com
    privateKeySecretRef:
      name: letsencrypt-account
    solvers:
      - dns01:
          cnameStrategy: Follow
          azureDNS:
            subscriptionID: "${AZURE_DNS_SUBSCRIPTION_ID}"
            resourceGroupName: "${AZURE_DNS_RESOURCE_GROUP}"
            tenantID: "${AZURE_DNS_TENANT_ID}"
            clientID: "${AZURE_DNS_CLIENT_ID}"
            hostedZoneName: ratings.contoso.com
            environment: AzurePublicCloud
            clientSecretSecretRef:
              name: azure-dns
              key: client-secret
        selector:
          dnsZones:
            - ratings.contoso.com
