#!/usr/bin/env bash
# Attaches the cluster's route table and network security group to the nodes' subnet. AKS Engine skips this in an existing
# network, and pods on different nodes can't reach each other without the routes. You can run it again.
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=common.sh
source "$here/common.sh"

if [ -z "$SUBNET" ]; then
  say "nothing to do: AKS Engine created the network of $SITE, and attached everything"
  exit 0
fi

# AKS Engine names both resources with the control-plane VM prefix, which is derived from the DNS prefix. Read it from the stored
# output to avoid matching leftovers from another cluster in the resource group.
ours() {
  local prefix=""
  if [ -e "$OUTPUT/azuredeploy.json" ]; then
    prefix="$(jq -r '.variables.masterVMNamePrefix // empty' "$OUTPUT/azuredeploy.json")"
  fi
  if [[ "$prefix" =~ ^k8s-master-[0-9]+-$ ]]; then printf '%s\n' "$prefix"; else printf 'k8s-master-\n'; fi
}

the_only() { # the_only KIND SUFFIX: prints the ID of the resource that AKS Engine created for this cluster
  local ids
  ids="$(az network "$1" list --resource-group "$RESOURCE_GROUP" \
    --query "[?starts_with(name,'$prefix') && ends_with(name,'$2')].id" --output tsv)"
  [ -n "$ids" ] || refuse "resource group $RESOURCE_GROUP has no $1 named $prefix*$2: build the cluster first"
  [ "$(printf '%s\n' "$ids" | wc -l)" -eq 1 ] || refuse "resource group $RESOURCE_GROUP has more than one $1 created by AKS Engine: ${ids//$'\n'/, }"
  printf '%s\n' "$ids"
}

attached() { # attached KEY: prints the attached resource's ID, if any
  az network vnet subnet show --resource-group "$VNET_RESOURCE_GROUP" --vnet-name "$VNET" --name "$SUBNET" \
    --query "$1.id" --output tsv
}

attach() { # attach KEY FLAG ID
  local now
  now="$(attached "$1")"
  # Resource Manager IDs are case-insensitive.
  if [ "${now,,}" = "${3,,}" ]; then
    say "subnet $SUBNET already has $3"
    return 0
  fi
  # AKS Engine also attaches its security group to each NIC, so the subnet can keep its own group.
  if [ -n "$now" ] && [ "$1" = networkSecurityGroup ]; then
    say "subnet $SUBNET keeps $now. Make sure that it allows connections from users and operators"
    return 0
  fi
  [ -z "$now" ] || refuse "subnet $SUBNET already has $now. Copy its routes to $3, and detach it"
  az network vnet subnet update --resource-group "$VNET_RESOURCE_GROUP" --vnet-name "$VNET" --name "$SUBNET" \
    "$2" "$3" --output none
  say "attached $3 to subnet $SUBNET"
}

open_cluster
sign_in
sign_in_az
prefix="$(ours)"
security_group="$(the_only nsg nsg)"
attach networkSecurityGroup --network-security-group "$security_group"
# The Azure network plugin assigns pod addresses from the subnet, so it needs no routes.
if [ "$NETWORK_PLUGIN" = kubenet ]; then
  routes="$(the_only route-table routetable)"
  attach routeTable --route-table "$routes"
fi
