#!/usr/bin/env bash
# Phase 2: creates this site's ends of the tunnels. All peer gateways must already have addresses.
# The keys of the tunnels must be in the Hub's own vault: see fill-hub-vault.sh in this site's folder in access/.
# Environment: the variables in REQUIRED.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=seattle
REQUIRED=(GATEWAY_ADDRESS_ORLANDO GATEWAY_ADDRESS_AZURE_CENTRAL)

set +x
umask 077
say() { printf '%s\n' "$*" >&2; }
refuse() { say "refused: $*"; exit 2; }
need() {
  local tool
  for tool in "$@"; do command -v "$tool" > /dev/null || refuse "$tool isn't installed"; done
}
# Secrets are kept in this memory-backed folder, and never passed as arguments.
work="$(mktemp -d "${HOLDFAST_WORK_DIR:-${XDG_RUNTIME_DIR:-/dev/shm}}/holdfast-secrets.XXXXXX")"
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
for name in "${REQUIRED[@]}"; do
  [ -n "${!name:-}" ] || refuse "set $name to the public address of that site's gateway"
done
API_PROFILE=2020-09-01-hybrid
MANAGEMENT_URL=https://management.seattle.azurestack.contoso.com
STORAGE_SUFFIX=seattle.azurestack.contoso.com
VAULT_SUFFIX=vault.seattle.azurestack.contoso.com
IDENTITY=azure-ad
AUTHENTICATION=client-secret
SUBSCRIPTION=ratings-seattle
need az
caller_config="${AZURE_CONFIG_DIR:-$HOME/.azure}"
as_caller() { AZURE_CONFIG_DIR="$caller_config" "$@"; }
export AZURE_CONFIG_DIR="$work/az" WORK="$work"

az cloud register --name "$SITE" --profile "$API_PROFILE" --endpoint-resource-manager "$MANAGEMENT_URL" \
  --suffix-storage-endpoint "$STORAGE_SUFFIX" --suffix-keyvault-dns ".$VAULT_SUFFIX" --output none
az cloud set --name "$SITE" --output none
if [ "$IDENTITY" = adfs ]; then tenant="${AZURE_TENANT_ID:-adfs}"; else tenant="$AZURE_TENANT_ID"; fi
if [ "$AUTHENTICATION" = client-secret ]; then
  # Use standard input, because arguments are visible to all users of the machine.
  printf '%s' "$AZURE_CLIENT_SECRET" | az login --service-principal --username "$AZURE_CLIENT_ID" --tenant "$tenant" --password @- --output none
  unset AZURE_CLIENT_SECRET
else
  printf '%s\n' "$HUB_CLIENT_PRIVATE_KEY" "$HUB_CLIENT_CERTIFICATE" > "$work/login.pem"
  unset HUB_CLIENT_PRIVATE_KEY
  az login --service-principal --username "$AZURE_CLIENT_ID" --tenant "$tenant" --certificate "$work/login.pem" --output none
fi
az account set --subscription "${AZURE_SUBSCRIPTION_ID:-$SUBSCRIPTION}" --output none
# shellcheck disable=SC2034 # Only some templates need it.
SUBSCRIPTION_ID="$(az account show --query id --output tsv)"

cd "$root/arm/$SITE"
sed "s/__SUBSCRIPTION_ID__/$SUBSCRIPTION_ID/" 2-connections.parameters.json > "$WORK/2-connections.parameters.json"
az deployment group create --name 2-connections --resource-group ratings-seattle-k8s \
  --template-file 2-connections.json \
  --parameters "$WORK/2-connections.parameters.json" "gatewayAddress_orlando=$GATEWAY_ADDRESS_ORLANDO" "gatewayAddress_azure_central=$GATEWAY_ADDRESS_AZURE_CENTRAL"
