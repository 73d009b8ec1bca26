#!/usr/bin/env bash
# Creates the fleet file's groups in Azure AD, adds their memberships, and prints their IDs for access.groups[].objectId.
# First run az login for the directory that all Hubs use, as a user with Group.ReadWrite.All. You can run it again: it keeps
# existing groups and members, and never removes any.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
NAMES=()
create_groups() { :; }
add_members() { :; }

say() { printf '%s\n' "$*" >&2; }
refuse() { say "refused: $*"; exit 2; }
command -v az > /dev/null || refuse "az is not installed"
# Read the Graph endpoint from the active az cloud.
graph="$(az cloud show --query endpoints.microsoftGraphResourceId --output tsv)"
graph="${graph%/}/v1.0"
declare -A ids=()

group() { # group NAME FILTER BODY
  local found
  found="$(az rest --method GET --url "$graph/groups" --uri-parameters "\$filter=$2" "\$select=id" --query 'value[].id' --output tsv)"
  case "$(printf '%s' "$found" | grep -c . || true)" in
    0)
      found="$(az rest --method POST --url "$graph/groups" --headers Content-Type=application/json --body "$3" --query id --output tsv)"
      say "created $1"
      ;;
    1) say "exists: $1" ;;
    *) refuse "the directory has more than one group named $1: rename the others" ;;
  esac
  ids["$1"]="$found"
}

member() { # member GROUP MEMBER: adds the group MEMBER to GROUP
  local group="${ids[$1]}" member="${ids[$2]}" members
  # Store the whole list first: with a pipe, grep could stop reading early, which would look like a missing member.
  members="$(az rest --method GET --url "$graph/groups/$group/members" --uri-parameters "\$select=id" "\$top=999" --query 'value[].id' --output tsv)"
  if grep -qxF -e "$member" <<< "$members"; then return 0; fi
  az rest --method POST --url "$graph/groups/$group/members/\$ref" --headers Content-Type=application/json \
    --body "{\"@odata.id\": \"$graph/directoryObjects/$member\"}" --output none
  say "$2 is now a member of $1"
}

create_groups
add_members

say "for the fleet file:"
for name in "${NAMES[@]}"; do
  printf '%s\t%s\n' "${ids[$name]}" "$name"
done
