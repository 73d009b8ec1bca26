#!/usr/bin/env bash
# Sets up this site's platform: namespaces, permissions, and cluster add-ons.
# Environment: ADMIN_KUBECONFIG, the content of the administrator's kubeconfig; without a vault, DEPLOYER_KUBECONFIG_FILE, where to write the
# deployer's kubeconfig; with add-ons, HOLDFAST_FLEET_FILE and HOLDFAST_PACKAGE, as in check.sh.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=''
NODE_PROXY=''
ROLES=()
HAS_VAULT=''
HAS_ADDONS=''
FILL_SECRETS=''

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
need kubectl
[ "$HAS_ADDONS" = no ] || need helm
source kubeconfig.sh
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
source install-holdfast.sh
holdfast apply "${HOLDFAST_FLEET_FILE:-holdfast.yaml}" --yes --no-secrets --site "$SITE" --context "$SITE=$(kubectl config current-context)" --only addons
