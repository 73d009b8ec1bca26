#!/usr/bin/env bash
# Creates the Secrets for this site's cluster add-ons, from the values that _secrets/README.md lists.
# Run it with the administrator's kubectl context for that cluster. You can run it again: it changes only what is different.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
NAMESPACES=()
secrets() { :; }

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
# shellcheck source=../../secret-storage/key-vault.sh
source provider.sh

source write-secrets.sh

for namespace in "${NAMESPACES[@]}"; do
  kubectl create namespace "$namespace" --dry-run=client --output yaml | kubectl apply --server-side --filename -
done
secrets
[ "$missing" -eq 0 ] || refuse "$missing values are missing, so their Secrets were not written"
