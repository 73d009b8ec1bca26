#!/usr/bin/env bash
# Deploys the fleet's resources in public Azure, which contain no personal data. First sign in with az login.
# Environment: the variables in REQUIRED.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
REQUIRED=()
RESOURCE_GROUP=''
find_roles() { :; }

source ../../syntax/prelude.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
need az
source given.sh
role() { # role VARIABLE NAME: sets the variable to the role's ID
  local id
  id="$(az role definition list --name "$2" --query '[0].name' --output tsv)"
  printf -v "$1" '%s' "$id"
}

given "${REQUIRED[@]}"
az group create --name "$RESOURCE_GROUP" --location "$AZURE_LOCATION" --output none
find_roles
cd "$root/arm/_azure"
# shellcheck source=/dev/null
source deployments.sh
