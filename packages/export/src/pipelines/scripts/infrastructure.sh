#!/usr/bin/env bash
# Phase 1: creates the virtual network and the VPN gateway. This takes up to 45 minutes the first time.
# Environment: the variables in REQUIRED.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=''
REQUIRED=()
RESOURCE_GROUP=''
REGION=''
ROUTE_TABLE_QUERY=''
HAS_GATEWAY=''
PUT=''
REFERENCE=''

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
source given.sh
given "${REQUIRED[@]}"
source hub-login.sh

az group create --name "$RESOURCE_GROUP" --location "$REGION" --output none
# shellcheck disable=SC2034 # A deployment replaces the subnet, so it needs the attached route table.
ROUTE_TABLE_ID="$(az network vnet list --resource-group "$RESOURCE_GROUP" --output tsv --query "$ROUTE_TABLE_QUERY")"
cd "$root/arm/$SITE"
# shellcheck source=/dev/null
source deployments.sh
[ "$HAS_GATEWAY" = yes ] || exit 0
address="$(az deployment group show --name 1-network --resource-group "$RESOURCE_GROUP" --query properties.outputs.gatewayAddress.value --output tsv)"
say "gateway address of $SITE: $address"
[ -z "$PUT" ] || printf '%s' "$address" | as_caller "$root/$PUT" "$REFERENCE"
