#!/usr/bin/env bash
# Sets up this site's platform: namespaces, permissions, and cluster add-ons.
# Environment: ADMIN_KUBECONFIG, the content of the administrator's kubeconfig; without a vault, DEPLOYER_KUBECONFIG_FILE, where to write the
# deployer's kubeconfig; with add-ons, HOLDFAST_FLEET_FILE and HOLDFAST_PACKAGE, as in check.sh.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=seattle
NODE_PROXY=''
ROLES=(access/seattle/viewer.yaml access/seattle/operator.yaml access/seattle/deployer.yaml)
HAS_VAULT=yes
HAS_ADDONS=yes
FILL_SECRETS=access/seattle/fill-platform-secrets.sh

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
need kubectl
[ "$HAS_ADDONS" = no ] || need helm
use_kubeconfig() { # use_kubeconfig VARIABLE
  [ -n "${!1:-}" ] || refuse "set $1 to the kubeconfig (its text, not a path)"
  printf '%s\n' "${!1}" > "$work/kubeconfig"
  unset "$1"
  export KUBECONFIG="$work/kubeconfig"
}
use_kubeconfig ADMIN_KUBECONFIG

[ -z "$NODE_PROXY" ] || kubectl apply --server-side --filename "$root/$NODE_PROXY"
kubectl apply --server-side --field-manager holdfast --force-conflicts --filename "$root/kubernetes/$SITE/00-namespaces.yaml"
for file in "${ROLES[@]}"; do
  kubectl apply --server-side --field-manager holdfast-access --force-conflicts --filename "$root/$file"
done
if [ "$HAS_VAULT" = yes ]; then
  "$root/access/$SITE/deployer-kubeconfig.sh"
elif [ -n "${DEPLOYER_KUBECONFIG_FILE:-}" ]; then
  "$root/access/$SITE/deployer-kubeconfig.sh" "$DEPLOYER_KUBECONFIG_FILE"
fi
[ -z "$FILL_SECRETS" ] || "$root/$FILL_SECRETS"
[ "$HAS_ADDONS" = yes ] || exit 0
if ! command -v holdfast > /dev/null; then
  # There is no default, because a public registry may have an unrelated package with this name.
  case "${HOLDFAST_PACKAGE:-}" in
    "" | \$\(*) refuse "install holdfast on this machine, or set HOLDFAST_PACKAGE to the path or URL of its package" ;;
  esac
  npm install --global "$HOLDFAST_PACKAGE"
fi
holdfast apply "${HOLDFAST_FLEET_FILE:-holdfast.yaml}" --yes --no-secrets --site "$SITE" --context "$SITE=$(kubectl config current-context)" --only addons
