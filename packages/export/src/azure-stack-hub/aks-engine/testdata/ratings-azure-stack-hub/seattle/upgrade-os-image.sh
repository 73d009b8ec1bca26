#!/usr/bin/env bash
# Rebuilds every node from the latest base image without upgrading Kubernetes. Install the matching AKS Engine release first.
# Takes 12 to 15 minutes per node, one at a time. After an interruption, it starts over with the first node.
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

image="${BASE_IMAGE_VERSION:-of $ENGINE $ENGINE_VERSION}"
check_progress upgrade-os-image "$image"
[ "$found" = "$KUBERNETES_VERSION" ] ||
  refuse "$SITE has Kubernetes $found, but the fleet file has $KUBERNETES_VERSION. Run upgrade.sh, which also updates the nodes"
sign_in
sign_in_az
check_base_image
remind_of_quotas

# Upgrading to the same version requires --force.
operate upgrade-os-image "$image" upgrade --api-model "$MODEL" --location "$LOCATION" --resource-group "$RESOURCE_GROUP" \
  --upgrade-version "$KUBERNETES_VERSION" --force "${only[@]}" "${AUTH[@]}"
finish upgrade-os-image "$image"
say "the nodes of $SITE now run the base image $image"
