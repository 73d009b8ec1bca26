#!/usr/bin/env bash
# Copies the secrets for this site's templates from the fleet's vault to the Hub's own vault.
# Sign in to both first. This shell must be signed in to the fleet's vault. The az configuration in the folder HUB_AZURE_CONFIG_DIR must be signed in
# to the Hub, as an administrator of its vault.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
HUB_VAULT=ratings-seattle-kv
secrets() {
  copy seattle--hub--client-secret aks-engine
  copy fleet--vpn-orlando-seattle--shared-key vpn-orlando-seattle
  copy fleet--vpn-azure-central-seattle--shared-key vpn-azure-central-seattle
}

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
need az
VAULT=ratings-global-kv
need az

# First run az login, with an identity that can get secrets (and set them, for scripts that store some).
fetch() { # fetch REFERENCE FILE
  rm -f "$2"
  az keyvault secret download --vault-name "$VAULT" --name "$1" --file "$2" --encoding utf-8 --output none
}

put() { # put REFERENCE FILE
  az keyvault secret set --vault-name "$VAULT" --name "$1" --file "$2" --encoding utf-8 --output none
}

present() { # present REFERENCE
  if [ ! -e "$work/names" ]; then
    az keyvault secret list --vault-name "$VAULT" --query '[].name' --output tsv > "$work/names" || refuse "can't list the secrets in $VAULT"
  fi
  grep -qixF -e "$1" "$work/names"
}

: "${HUB_AZURE_CONFIG_DIR:?set this to the folder of the az configuration that is signed in to the Hub}"

copy() { # copy REFERENCE NAME
  fetch "$1" "$work/value" || refuse "can't read $1 from the fleet's vault"
  AZURE_CONFIG_DIR="$HUB_AZURE_CONFIG_DIR" az keyvault secret set --vault-name "$HUB_VAULT" --name "$2" \
    --file "$work/value" --encoding utf-8 --output none
  say "copied $2"
}

secrets
