#!/usr/bin/env bash
# Creates the Secrets that this site's manifests refer to, from the values that _secrets/README.md lists.
# Run it with the deployer's kubectl context for that cluster, which can write these Secrets but not read them.
# You can run it again: it changes only what is different. Exit codes: 0 done; 1 a tool failed; 2 refused, or a value is missing.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
secrets() { :; }

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
# shellcheck source=../../secret-storage/key-vault.sh
source provider.sh

source write-secrets.sh

# Another voter's login only exists after its site is deployed (publish-login.sh). Rerun this script at that point.
voter_login() { # voter_login NAMESPACE NAME REFERENCE
  begin
  if fetch "$3" "$work/secret/kubeconfig" 2> /dev/null; then
    write "$1" "$2" Opaque
  else
    say "not available yet: $3, for $2"
  fi
}

secrets
[ "$missing" -eq 0 ] || refuse "$missing values are missing, so their Secrets were not written"
