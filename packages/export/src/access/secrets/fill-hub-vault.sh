#!/usr/bin/env bash
# Copies the secrets for this site's templates from the fleet's vault to the Hub's own vault.
# Sign in to both first. This shell must be signed in to the fleet's vault. The az configuration in the folder HUB_AZURE_CONFIG_DIR must be signed in
# to the Hub, as an administrator of its vault.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
HUB_VAULT=''
secrets() { :; }

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
need az
# shellcheck source=../../secret-storage/key-vault.sh
source provider.sh

: "${HUB_AZURE_CONFIG_DIR:?set this to the folder of the az configuration that is signed in to the Hub}"

copy() { # copy REFERENCE NAME
  fetch "$1" "$work/value" || refuse "can't read $1 from the fleet's vault"
  AZURE_CONFIG_DIR="$HUB_AZURE_CONFIG_DIR" az keyvault secret set --vault-name "$HUB_VAULT" --name "$2" \
    --file "$work/value" --encoding utf-8 --output none
  say "copied $2"
}

secrets
