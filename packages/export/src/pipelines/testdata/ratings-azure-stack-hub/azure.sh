#!/usr/bin/env bash
# Deploys the fleet's resources in public Azure, which contain no personal data. First sign in with az login.
# Environment: the variables in REQUIRED.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
REQUIRED=(AZURE_LOCATION PULL_OBJECT_ID_SEATTLE PULL_OBJECT_ID_ORLANDO)
RESOURCE_GROUP=ratings-global
find_roles() {
  role ROLE_ACRPULL acrpull
}

set +x
umask 077
say() { printf '%s\n' "$*" >&2; }
refuse() { say "refused: $*"; exit 2; }
need() {
  local tool
  for tool in "$@"; do command -v "$tool" > /dev/null || refuse "$tool isn't installed"; done
}
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
need az
# Azure Pipelines passes an unset variable as the literal text $(NAME).
given() { # given NAME...: requires these variables
  local name
  for name in "$@"; do
    case "${!name:-}" in "" | \$\(*) refuse "set $name" ;; esac
  done
}
role() { # role VARIABLE NAME: sets the variable to the role's ID
  local id
  id="$(az role definition list --name "$2" --query '[0].name' --output tsv)"
  printf -v "$1" '%s' "$id"
}

given "${REQUIRED[@]}"
az group create --name "$RESOURCE_GROUP" --location "$AZURE_LOCATION" --output none
find_roles
cd "$root/arm/_azure"
az deployment group create --name container-registry --resource-group ratings-global \
  --template-file container-registry.json \
  --parameters container-registry.parameters.json "pullRoleDefinitionId=$ROLE_ACRPULL" "pullObjectId_seattle=$PULL_OBJECT_ID_SEATTLE" "pullObjectId_orlando=$PULL_OBJECT_ID_ORLANDO"
az deployment group create --name log-analytics --resource-group ratings-global \
  --template-file log-analytics.json \
  --parameters log-analytics.parameters.json
az deployment group create --name traffic-manager --resource-group ratings-global \
  --template-file traffic-manager.json \
  --parameters traffic-manager.parameters.json
az deployment group create --name dns-delegation --resource-group ratings-global \
  --template-file dns-delegation.json \
  --parameters dns-delegation.parameters.json
