#!/usr/bin/env bash
# Upgrades the cluster to the Kubernetes version in the fleet file, with the release's base image. Change it there, render, then run this.
# Takes 12 to 15 minutes per node, one at a time. If interrupted, run it again to upgrade the remaining nodes.
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=common.sh
source "$here/common.sh"

only=()
case "${1:-}" in
  "") ;;
  --control-plane-only) only=(--control-plane-only) ;;
  *) refuse "the only supported argument is --control-plane-only" ;;
esac

check_engine
open_cluster
version=.properties.orchestratorProfile.orchestratorVersion
found="$(from_model "$version")"

check_progress upgrade "$KUBERNETES_VERSION"
if [ "$found" = "$KUBERNETES_VERSION" ]; then
  # AKS Engine stores the new version when every node has it.
  if is_unfinished upgrade; then finish upgrade "$KUBERNETES_VERSION"; fi
  say "$SITE already has Kubernetes $KUBERNETES_VERSION. To update only its nodes, run upgrade-os-image.sh"
  exit 0
fi
sign_in
sign_in_az
check_base_image
remind_of_quotas

# If an interruption left a control plane machine deleted, AKS Engine mistakes an upgraded one for the missing one. It then deletes the next
# one, and etcd loses its quorum. With --force it creates the right one first, but replaces the upgraded ones again.
force=()
if is_unfinished upgrade; then
  machines="$(hub_machines)" || fail "can't list the machines of resource group $RESOURCE_GROUP"
  if [ "$(grep -c '^k8s-master-' <<< "$machines")" -lt "$(from_model .properties.masterProfile.count)" ]; then force=(--force); fi
fi

cp -p "$MODEL" "$WORK/tmp/model"
operate upgrade "$KUBERNETES_VERSION" upgrade --api-model "$MODEL" --location "$LOCATION" --resource-group "$RESOURCE_GROUP" \
  --upgrade-version "$KUBERNETES_VERSION" "${force[@]}" "${only[@]}" "${AUTH[@]}"
if [ "${#only[@]}" -gt 0 ]; then
  # Restore the model: with the new version recorded while the workers still run the old one, AKS Engine would refuse to upgrade them.
  mv -f "$WORK/tmp/model" "$MODEL"
  say "the control plane of $SITE has Kubernetes $KUBERNETES_VERSION. Run upgrade.sh to upgrade its workers"
  exit 0
fi
[ "$(from_model "$version")" = "$KUBERNETES_VERSION" ] || fail "the output contains Kubernetes $(from_model "$version")"
finish upgrade "$KUBERNETES_VERSION"
say "$SITE has Kubernetes $KUBERNETES_VERSION"
