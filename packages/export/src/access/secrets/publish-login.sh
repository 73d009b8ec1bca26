#!/usr/bin/env bash
# Publishes the login of this site's voter to the other sites through the vault.
# Run it with the deployer's kubectl context for this site, and again after the token was replaced.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
NAMESPACE=''
TOKEN_NAME=''
SERVER=''
REFERENCE=''

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
need kubectl
# shellcheck source=../../secret-storage/key-vault.sh
source provider.sh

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
