#!/usr/bin/env bash
# Builds the cluster. If interrupted, run it again: it resumes with the same keys. If the Hub rejected the first attempt (quota,
# VM size) before creating any VM, you can correct the fleet file and retry.
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=common.sh
source "$here/common.sh"

# Fills in the IDs that the fleet file lacks. The result contains no secrets and stays in memory.
filled_model() {
  sed -e "s/SUBSCRIPTION_ID/$SUBSCRIPTION_ID/g" -e "s/\"CLIENT_ID\"/\"$CLIENT_ID\"/" "$here/apimodel.json" > "$WORK/apimodel.json"
  printf '%s\n' "$WORK/apimodel.json"
}

# Lists the VMs that AKS Engine created in the resource group.
machines() {
  local all
  all="$(hub_machines)" || fail "can't list the machines of resource group $RESOURCE_GROUP"
  sed -n 's/^\(k8s-[^[:space:]]*\).*/\1/p' <<< "$all" | tr '\n' ' '
}

check_rendered_model
check_engine
open_state
deployed_model="$MODEL_SHA256"
if [ -e "$MODEL" ] && ! is_unfinished deploy; then
  [ "$(progress model)" = "$MODEL_SHA256" ] ||
    refuse "$SITE was built from another model. Use scale.sh or upgrade.sh to change an existing cluster.
  If the cluster was deleted, move $STATE away, and run this again."
  say "$SITE is already built from this model"
  exit 0
fi
if [ "$AUTH_METHOD" = client_certificate ] && [ "$CLUSTER_SECRET" = command-line ]; then
  refuse "if you sign in with a certificate, the cluster needs its own credential in a Key Vault: set platform.servicePrincipal.keyVaultSecret"
fi
sign_in
sign_in_az
check_base_image
remind_of_quotas
built="$(machines)"
overwrite=()
if [ -e "$MODEL" ] && [ "$(progress model)" = "$MODEL_SHA256" ]; then
  say "continuing with the existing keys"
  overwrite=(--force-overwrite)
  model="$MODEL"
elif [ -z "$built" ]; then
  if [ -e "$MODEL" ]; then say "the Hub has no machines from the earlier model: starting again with this one"; fi
  rm -rf "$WORK/_output"
  rm -f "$STATE/progress"
  model="$(filled_model)"
elif [ -e "$MODEL" ]; then
  refuse "resource group $RESOURCE_GROUP has machines from an incomplete deployment from another model: $built
  To continue it, render the previous fleet file. To start again, delete these machines, and run this again."
else
  # The keys for these VMs are only in the stored output. New keys wouldn't work with them.
  refuse "resource group $RESOURCE_GROUP has machines, but $STATE doesn't contain their output: $built
  Copy the output from your backup. If you don't need the cluster, delete these machines, and run this again."
fi

operate deploy "$MODEL_SHA256" deploy --api-model "$model" --location "$LOCATION" --resource-group "$RESOURCE_GROUP" \
  --output-directory "$OUTPUT" "${overwrite[@]}" "${AUTH[@]}"
finish deploy "$MODEL_SHA256"
say "$SITE is built. Next, run attach-network.sh"
