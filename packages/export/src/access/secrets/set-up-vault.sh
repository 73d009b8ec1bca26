#!/usr/bin/env bash
# Sets up policies and logins in HashiCorp Vault. First log in with permission to write policies. You can run it again.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
PREFIX=''
SITES=()

here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
root="$(dirname "$here")"

vault policy write "$PREFIX-pipeline" "$here/policies/pipeline.hcl"
vault policy write "$PREFIX-administrator" "$here/policies/administrator.hcl"
# The pipeline's tokens last long enough for one stage. Store its role ID and a secret ID in the secret pipeline variables
# VAULT_ROLE_ID and VAULT_SECRET_ID:
#   vault read auth/approle/role/$PREFIX-pipeline/role-id
#   vault write -force auth/approle/role/$PREFIX-pipeline/secret-id
vault auth list -format=json | grep -q '"approle/"' || vault auth enable approle
vault write auth/approle/role/"$PREFIX-pipeline" token_policies="$PREFIX-pipeline" token_ttl=2h token_max_ttl=4h secret_id_num_uses=0

# Each cluster has its own auth method, so it can't read another site's secrets. Configure each once with the cluster's address
# and certificate: vault write auth/kubernetes-SITE/config kubernetes_host=... kubernetes_ca_cert=@ca.crt
for site in "${SITES[@]}"; do
  vault policy write "$PREFIX-$site" "$root/$site/vault/policy.hcl"
  vault auth list -format=json | grep -q "\"kubernetes-$site/\"" || vault auth enable -path="kubernetes-$site" kubernetes
  vault write "auth/kubernetes-$site/role/$PREFIX" - < "$root/$site/vault/role.json"
done
