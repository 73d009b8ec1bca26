#!/usr/bin/env bash
# Phase 2: creates this site's ends of the tunnels. All peer gateways must already have addresses.
# The keys of the tunnels must be in the Hub's own vault: see fill-hub-vault.sh in this site's folder in access/.
# Environment: the variables in REQUIRED.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=''
REQUIRED=()

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
for name in "${REQUIRED[@]}"; do
  [ -n "${!name:-}" ] || refuse "set $name to the public address of that site's gateway"
done
source hub-login.sh

cd "$root/arm/$SITE"
# shellcheck source=/dev/null
source deployments.sh
