#!/usr/bin/env bash
# cluster.sh deploy | first-deploy | redeploy | scale | upgrade | upgrade-os-image | rotate-certs
# Manages this site's cluster. Takes the same environment variables as the scripts in aks-engine/, plus two that contain keys:
# HOLDFAST_AGE_KEY decrypts the stored output, HOLDFAST_SSH_PRIVATE_KEY gives rotate-certs access to the nodes.
# redeploy replaces a lost cluster: it moves the stored output aside, and builds a new cluster.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
FLEET=''
SITE=''
PUT=''
REFERENCE=''

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
key_file() { # key_file VARIABLE NAME: writes a key to a memory-backed file
  [ -z "${!1:-}" ] || { printf '%s\n' "${!1}" > "$work/$1"; export "$2=$work/$1"; }
  unset "$1"
}
key_file HOLDFAST_AGE_KEY HOLDFAST_AGE_IDENTITY
key_file HOLDFAST_SSH_PRIVATE_KEY HOLDFAST_SSH_KEY
key_file HUB_CLIENT_CERTIFICATE AZURE_CLIENT_CERTIFICATE_PATH
key_file HUB_CLIENT_PRIVATE_KEY AZURE_CLIENT_PRIVATE_KEY_PATH

# The encrypted output of AKS Engine is stored on this machine, with a copy for the pipeline.
state="${HOLDFAST_STATE_DIR:-$HOME/.local/state/holdfast/aks-engine}/$FLEET/$SITE"
copy="${HOLDFAST_STATE_COPY:-}"
if [ -n "$copy" ] && [ ! -d "$state" ] && [ -e "$copy/progress" ] && [ "${1:-}" != redeploy ]; then
  mkdir -p "$state"
  cp -a "$copy/." "$state/"
fi
keep() {
  [ -n "$copy" ] && [ -d "$state" ] || return 0
  mkdir -p "$copy"
  cp -a "$state/." "$copy/"
  rm -f "$copy/lock"
}
trap 'keep; rm -rf "$work"' EXIT

case "${1:-}" in
  deploy | first-deploy) ;;
  redeploy)
    # This is safe: deploy.sh refuses to build a cluster if nodes of the old one still exist.
    if [ -d "$state" ]; then mv "$state" "$state.lost-$(date -u +%Y%m%dT%H%M%SZ)"; fi
    ;;
  scale | upgrade | upgrade-os-image | rotate-certs) ;;
  *) refuse "usage: cluster.sh deploy | first-deploy | redeploy | scale | upgrade | upgrade-os-image | rotate-certs" ;;
esac
case "$1" in
  deploy | first-deploy | redeploy)
    "$root/aks-engine/$SITE/deploy.sh"
    "$root/aks-engine/$SITE/attach-network.sh"
    ;;
  scale) "$root/aks-engine/$SITE/scale.sh" ;;
  upgrade) "$root/aks-engine/$SITE/upgrade.sh" ;;
  upgrade-os-image) "$root/aks-engine/$SITE/upgrade-os-image.sh" ;;
  rotate-certs) "$root/aks-engine/$SITE/rotate-certs.sh" ;;
esac
if [ -z "$PUT" ]; then
  say "store the new kubeconfig in the pipeline's variable $REFERENCE. aks-engine/$SITE/README.md describes where it is"
  exit 0
fi

# Copy the administrator's login from the stored output to the vault. The output stays decrypted only until the subshell exits.
(
  here="$root/aks-engine/$SITE"
  # shellcheck source=/dev/null
  source "$here/common.sh"
  open_cluster
  cat "$OUTPUT/kubeconfig/kubeconfig.$LOCATION.json"
) > "$work/admin"
"$root/$PUT" "$REFERENCE" < "$work/admin"
