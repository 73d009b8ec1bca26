#!/usr/bin/env bash
# verify.sh [logins]
# Adds the logins to voters that did not exist when this site was deployed, then checks that the site serves users. With the argument logins, it skips the check.
# If another site doesn't respond, it prints a warning and continues, because that site may be lost.
# Environment: DEPLOYER_KUBECONFIG, the content of the deployer's kubeconfig; HOLDFAST_FLEET_FILE and HOLDFAST_PACKAGE, as in check.sh;
# HOLDFAST_OPERATED_STORES, as in databases.sh.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=seattle
TOOLS=(curl)
FILL_SECRETS=access/seattle/fill-secrets.sh
URL=https://www.ratings.contoso.com/healthz
probe_other_sites() {
  probe orlando 10.101.1.100 www.ratings.contoso.com:443:10.101.1.100:443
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
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
need "${TOOLS[@]}"
APPLY_OPTIONS=(--only application)
OPERABLE_STORES=(ratings-mongodb)
need kubectl
use_kubeconfig() { # use_kubeconfig VARIABLE
  [ -n "${!1:-}" ] || refuse "set $1 to the kubeconfig (its text, not a path)"
  printf '%s\n' "${!1}" > "$work/kubeconfig"
  unset "$1"
  export KUBECONFIG="$work/kubeconfig"
}
use_kubeconfig DEPLOYER_KUBECONFIG
if ! command -v holdfast > /dev/null; then
  # There is no default, because a public registry may have an unrelated package with this name.
  case "${HOLDFAST_PACKAGE:-}" in
    "" | \$\(*) refuse "install holdfast on this machine, or set HOLDFAST_PACKAGE to the path or URL of its package" ;;
  esac
  npm install --global "$HOLDFAST_PACKAGE"
fi
apply=(holdfast apply "${HOLDFAST_FLEET_FILE:-holdfast.yaml}" --yes --no-secrets --site "$SITE" --context "$SITE=$(kubectl config current-context)" "${APPLY_OPTIONS[@]}")
FLEET_STORES=(ratings-mongodb)
# Space-separated names of the stores that an operator runs (from databases/) instead of holdfast. Default: none.
operated_stores="${HOLDFAST_OPERATED_STORES:-}"
# Azure Pipelines passes an unset variable as the literal text $(NAME).
case "$operated_stores" in \$\(*) operated_stores="" ;; esac
for each in $operated_stores; do
  case " ${FLEET_STORES[*]} " in *" $each "*) ;; *) refuse "HOLDFAST_OPERATED_STORES contains $each, which isn't a store of this fleet. Its stores are: ${FLEET_STORES[*]}" ;; esac
done
operated() { case " $operated_stores " in *" $1 "*) return 0 ;; esac; return 1; }
for store in "${OPERABLE_STORES[@]}"; do
  if operated "$store"; then apply+=(--operated "$store"); fi
done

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
