#!/usr/bin/env bash
# verify.sh [logins]
# Adds the logins to voters that did not exist when this site was deployed, then checks that the site serves users. With the argument logins, it skips the check.
# If another site doesn't respond, it prints a warning and continues, because that site may be lost.
# Environment: DEPLOYER_KUBECONFIG, the content of the deployer's kubeconfig; HOLDFAST_FLEET_FILE and HOLDFAST_PACKAGE, as in check.sh;
# HOLDFAST_OPERATED_STORES, as in databases.sh.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=''
TOOLS=()
FILL_SECRETS=''
URL=''
probe_other_sites() { :; }

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
need "${TOOLS[@]}"
source apply-command.sh

# Azure Pipelines and GitHub Actions show such lines in a run's summary.
warn() {
  say "warning: $*"
  [ -z "${TF_BUILD:-}" ] || printf '##vso[task.logissue type=warning]%s\n' "$*"
  [ -z "${GITHUB_ACTIONS:-}" ] || printf '::warning::%s\n' "$*"
}
probe() { # probe SITE ADDRESS CONNECT-TO: connects like a user, but to this address, regardless of DNS
  curl --silent --show-error --fail --output /dev/null --max-time 10 ${CA_FILE:+--cacert "$CA_FILE"} --connect-to "$3" "$URL" ||
    warn "$1 isn't serving users at $2. Continuing without it"
}

[ -z "$FILL_SECRETS" ] || "$root/$FILL_SECRETS"
[ "${1:-}" != logins ] || exit 0
"${apply[@]}"
probe_other_sites
