# shellcheck shell=bash
APPLY_OPTIONS=()
OPERABLE_STORES=()
need kubectl
source kubeconfig.sh
use_kubeconfig DEPLOYER_KUBECONFIG
source install-holdfast.sh
apply=(holdfast apply "${HOLDFAST_FLEET_FILE:-holdfast.yaml}" --yes --no-secrets --site "$SITE" --context "$SITE=$(kubectl config current-context)" "${APPLY_OPTIONS[@]}")
source operated.sh
for store in "${OPERABLE_STORES[@]}"; do
  if operated "$store"; then apply+=(--operated "$store"); fi
done
