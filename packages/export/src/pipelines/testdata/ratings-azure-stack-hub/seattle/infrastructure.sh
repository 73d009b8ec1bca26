#!/usr/bin/env bash
# Phase 1: creates the virtual network and the VPN gateway. This takes up to 45 minutes the first time.
# Environment: the variables in REQUIRED.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=seattle
REQUIRED=()
RESOURCE_GROUP=ratings-seattle-k8s
REGION=seattle
ROUTE_TABLE_QUERY='[?name=='\''ratings-seattle'\''].subnets[] | [?name=='\''k8s-nodes'\''].routeTable.id | [0]'
HAS_GATEWAY=yes
PUT=access/_secrets/put.sh
REFERENCE=seattle--gateway--address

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
# Azure Pipelines passes an unset variable as the literal text $(NAME).
given() { # given NAME...: requires these variables
  local name
  for name in "$@"; do
    case "${!name:-}" in "" | \$\(*) refuse "set $name" ;; esac
  done
}
given "${REQUIRED[@]}"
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

az group create --name "$RESOURCE_GROUP" --location "$REGION" --output none
# shellcheck disable=SC2034 # A deployment replaces the subnet, so it needs the attached route table.
ROUTE_TABLE_ID="$(az network vnet list --resource-group "$RESOURCE_GROUP" --output tsv --query "$ROUTE_TABLE_QUERY")"
cd "$root/arm/$SITE"
az deployment group create --name 1-network --resource-group ratings-seattle-k8s \
  --template-file 1-network.json \
  --parameters 1-network.parameters.json "nodeRouteTableId=$ROUTE_TABLE_ID"
[ "$HAS_GATEWAY" = yes ] || exit 0
address="$(az deployment group show --name 1-network --resource-group "$RESOURCE_GROUP" --query properties.outputs.gatewayAddress.value --output tsv)"
say "gateway address of $SITE: $address"
[ -z "$PUT" ] || printf '%s' "$address" | as_caller "$root/$PUT" "$REFERENCE"
