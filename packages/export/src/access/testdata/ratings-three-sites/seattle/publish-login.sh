#!/usr/bin/env bash
# Publishes the login of this site's voter to the other sites through the vault.
# Run it with the deployer's kubectl context for this site, and again after the token was replaced.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
NAMESPACE=holdfast-system
TOKEN_NAME=holdfast-voter-token
SERVER=https://10.100.1.239:443
REFERENCE=seattle--voter-login--kubeconfig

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
need kubectl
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

kubectl --namespace "$NAMESPACE" get secret "$TOKEN_NAME" --output go-template='
apiVersion: v1
kind: Config
clusters:
  - { name: voter, cluster: { server: "'"$SERVER"'", certificate-authority-data: "{{ index .data "ca.crt" }}" } }
users: [{ name: voter, user: { token: "{{ base64decode .data.token }}" } }]
contexts: [{ name: voter, context: { cluster: voter, user: voter } }]
current-context: voter
' > "$work/kubeconfig"
! grep -q '{ token. "" }' "$work/kubeconfig" || refuse "the API server hasn't populated $TOKEN_NAME yet: try again in a moment"
put "$REFERENCE" "$work/kubeconfig"
