#!/usr/bin/env bash
# Scales each pool to the number of workers in the fleet file. Change it there, render, then run this script.
# If interrupted, run it again. You can change the number first.
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=common.sh
source "$here/common.sh"

target="number of workers"

check_engine
open_cluster
check_progress scale "$target"
sign_in
sign_in_az
remind_of_quotas

scale_pool() { # scale_pool INDEX
  local name="${POOL_NAMES[$1]}" wanted="${POOL_COUNTS[$1]}" found
  local count=".properties.agentPoolProfiles[$1].count"
  local arguments=()
  found="$(from_model "$count")"
  if [ "$found" = "$wanted" ] && ! is_unfinished scale; then
    say "pool $name already has $wanted workers"
    return 0
  fi
  # To scale down, AKS Engine needs the API server to drain nodes. After an interruption, the pool may have more nodes than the
  # stored output records.
  if [ "$wanted" -lt "$found" ] || is_unfinished scale; then arguments=(--apiserver "$API_SERVER"); fi
  operate scale "$target" scale --api-model "$MODEL" --location "$LOCATION" --resource-group "$RESOURCE_GROUP" \
    --node-pool "$name" --new-node-count "$wanted" "${arguments[@]}" "${AUTH[@]}"
  # If the pool already has that size, for example after an interruption, AKS Engine succeeds without saving the count.
  jq "$count = $wanted" "$MODEL" > "$WORK/tmp/model"
  mv -f "$WORK/tmp/model" "$MODEL"
  say "pool $name has $wanted workers"
}

for index in "${!POOL_NAMES[@]}"; do scale_pool "$index"; done
if is_unfinished scale; then finish scale "$target"; fi
