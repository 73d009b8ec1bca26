#!/usr/bin/env bash
# databases.sh deploy | first-deploy | redeploy | scale | upgrade | upgrade-os-image | rotate-certs | rest | ready
# Deploys the stores in HOLDFAST_OPERATED_STORES at this site as resources of their operators, and ignores others. You can run it again.
# Shows the changes, applies them, and waits until each store is ready. Never recreates an existing store, and never moves its primary.
# Mode first-deploy skips stores that depend on a later site, and mode rest deploys those. Mode ready only waits for all stores.
# Environment: ADMIN_KUBECONFIG, the content of the administrator's kubeconfig; HOLDFAST_OPERATED_STORES.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=seattle
NAMESPACE=ratingsapp
OWN_SELECTOR=app.kubernetes.io/managed-by=holdfast
FILL_SECRETS=access/seattle/fill-secrets.sh
# Each list has one entry per store. An empty entry means that the setting doesn't apply to that store.
STORES=(ratings-mongodb)
RESOURCES=(perconaservermongodbs.psmdb.percona.com/ratings-mongodb)
DEFINITIONS=('perconaservermongodbs.psmdb.percona.com certificates.cert-manager.io issuers.cert-manager.io')
CERTIFICATES=('certificates.cert-manager.io/ratings-mongodb-ssl certificates.cert-manager.io/ratings-mongodb-ssl-internal')
FIRST_SITES=(seattle)
RECOVERY_HINTS=('change the fleet file so that a member at a site that still has the data has the highest priority')
WAITS_FOR=('')
LEADER_FIELDS=(.spec.unmanaged)
LEADER_DEFAULTS=(false)
LEADERS=(false)
READY_CONDITIONS=('jsonpath={.status.state}=ready')
POD_SELECTORS=('')
POD_COUNTS=('')
check_secrets() {
  holds ratings-mongodb ratings-mongodb-ca tls.crt tls.key
  holds ratings-mongodb ratings-mongodb-app username password
  holds ratings-mongodb ratings-mongodb-users MONGODB_BACKUP_USER MONGODB_BACKUP_PASSWORD MONGODB_DATABASE_ADMIN_USER MONGODB_DATABASE_ADMIN_PASSWORD MONGODB_CLUSTER_ADMIN_USER MONGODB_CLUSTER_ADMIN_PASSWORD MONGODB_CLUSTER_MONITOR_USER MONGODB_CLUSTER_MONITOR_PASSWORD MONGODB_USER_ADMIN_USER MONGODB_USER_ADMIN_PASSWORD
  holds ratings-mongodb ratings-mongodb-encryption-key encryption-key
  holds ratings-mongodb ratings-mongodb-keyfile mongodb-key
  holds ratings-mongodb ratings-mongodb-backup-orlando AZURE_STORAGE_ACCOUNT_NAME AZURE_STORAGE_ACCOUNT_KEY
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
need kubectl diff
case "${1:-}" in
  deploy | first-deploy | redeploy | scale | upgrade | upgrade-os-image | rotate-certs | rest | ready) mode="$1" ;;
  *) refuse "usage: databases.sh deploy | first-deploy | redeploy | scale | upgrade | upgrade-os-image | rotate-certs | rest | ready" ;;
esac
use_kubeconfig() { # use_kubeconfig VARIABLE
  [ -n "${!1:-}" ] || refuse "set $1 to the kubeconfig (its text, not a path)"
  printf '%s\n' "${!1}" > "$work/kubeconfig"
  unset "$1"
  export KUBECONFIG="$work/kubeconfig"
}
use_kubeconfig ADMIN_KUBECONFIG
FLEET_STORES=(ratings-mongodb)
# Space-separated names of the stores that an operator runs (from databases/) instead of holdfast. Default: none.
operated_stores="${HOLDFAST_OPERATED_STORES:-}"
# Azure Pipelines passes an unset variable as the literal text $(NAME).
case "$operated_stores" in \$\(*) operated_stores="" ;; esac
for each in $operated_stores; do
  case " ${FLEET_STORES[*]} " in *" $each "*) ;; *) refuse "HOLDFAST_OPERATED_STORES contains $each, which isn't a store of this fleet. Its stores are: ${FLEET_STORES[*]}" ;; esac
done
operated() { case " $operated_stores " in *" $1 "*) return 0 ;; esac; return 1; }

TIMEOUT="${HEALTH_TIMEOUT:-30m}"
missing=0
in_namespace() { kubectl --namespace "$NAMESPACE" "$@"; }
exists() { # exists COMMAND...: fails if the cluster doesn't respond
  local found
  found="$("$@" --ignore-not-found --output name)" || refuse "the cluster doesn't respond: $*"
  [ -n "$found" ]
}
known() { # known DEFINITION...: whether the cluster has these kinds
  local definition
  for definition in "$@"; do exists kubectl get customresourcedefinitions "$definition" || return 1; done
}
holds() { # holds STORE SECRET KEY...: checks only the names of keys
  local secret="$2" keys key
  operated "$1" || return 0
  shift 2
  # shellcheck disable=SC2016 # The template's variables, not the shell's.
  keys="$(in_namespace get secret "$secret" --ignore-not-found --output 'go-template={{range $key, $value := .data}}{{$key}} {{end}}')" ||
    refuse "can't check whether the Secret $secret exists"
  for key in "$@"; do
    case " $keys " in *" $key "*) ;; *) say "missing: the key $key of the Secret $secret in $NAMESPACE"; missing=$((missing + 1)) ;; esac
  done
}
deferred() { case "$later" in *" $1 "*) return 0 ;; esac; return 1; }
apply() { in_namespace apply --server-side --field-manager holdfast --force-conflicts --filename "$@"; }
show() { # shows the changes; fails before any change if the server would reject them
  apply "$1" --dry-run=server > /dev/null
  in_namespace diff --server-side --field-manager holdfast --force-conflicts --filename "$1" >&2 || [ "$?" -eq 1 ]
}

check_manager() { # check_manager INDEX
  local name="${STORES[$1]}"
  if operated "$name"; then
    ! exists in_namespace get statefulsets --selector "$OWN_SELECTOR,app.kubernetes.io/name=$name" ||
      refuse "holdfast's own servers of $name are running here, and two programs managing one database would lose data. Move the data and delete these servers, or remove $name from HOLDFAST_OPERATED_STORES"
  elif known "${DEFINITIONS[$1]%% *}" && exists in_namespace get "${RESOURCES[$1]}"; then
    refuse "an operator runs $name here, and two programs managing one database would lose data. Add $name to HOLDFAST_OPERATED_STORES"
  fi
}

check_store() { # check_store INDEX: finds known problems before any change
  local name="${STORES[$1]}" field="${LEADER_FIELDS[$1]}" definitions led
  read -r -a definitions <<< "${DEFINITIONS[$1]}"
  known "${definitions[@]}" || refuse "the operator of $name isn't installed: add database-operators to addons.install in the fleet file, and run the platform stage"
  if exists in_namespace get "${RESOURCES[$1]}"; then
    [ -n "$field" ] || return 0
    led="$(in_namespace get "${RESOURCES[$1]}" --output "jsonpath={$field}")"
    [ "${led:-${LEADER_DEFAULTS[$1]}}" = "${LEADERS[$1]}" ] ||
      refuse "$name: $field is ${led:-empty} here, but ${LEADERS[$1]} in the rendered files. If the primary was moved, change the fleet file accordingly. To move it, follow databases/README.md"
  elif [ "$mode" = first-deploy ]; then
    [ -n "${WAITS_FOR[$1]}" ] || return 0
    later+="$name "
    say "$name will be deployed here after ${WAITS_FOR[$1]}"
  elif [ "$mode" != rest ] && [ "${FIRST_SITES[$1]}" = "$SITE" ]; then
    refuse "$name doesn't exist here, and a new one at $SITE would be empty. For a new store, run first-deploy. If $SITE was lost, ${RECOVERY_HINTS[$1]}, and redeploy $SITE"
  fi
}

deploy_store() { # deploy_store INDEX: applies certificates first, so that a certificate error isn't reported as a server that won't start
  local certificates
  read -r -a certificates <<< "${CERTIFICATES[$1]}"
  show "$root/databases/$SITE/${STORES[$1]}"
  apply "$root/databases/$SITE/${STORES[$1]}/certificates.yaml"
  in_namespace wait "${certificates[@]}" --for=condition=Ready --timeout 5m
  apply "$root/databases/$SITE/${STORES[$1]}"
}

wait_for_store() { # wait_for_store INDEX
  # The operator needs a few seconds to notice a change. Wait to avoid reading a stale status.
  [ "$mode" = ready ] || sleep "${HEALTH_SETTLE:-30}"
  if [ "$mode" = first-deploy ] && [ -n "${POD_SELECTORS[$1]}" ]; then
    # The set is configured when its main site is deployed. Until then its members run but aren't ready.
    for ((attempt = 1; attempt <= 60; attempt++)); do
      [ "$(in_namespace get pods --selector "${POD_SELECTORS[$1]}" --output name | wc -l)" -lt "${POD_COUNTS[$1]}" ] || break
      sleep 10
    done
    in_namespace wait pods --selector "${POD_SELECTORS[$1]}" --for=condition=Ready --timeout "$TIMEOUT"
  else
    in_namespace wait "${RESOURCES[$1]}" --for="${READY_CONDITIONS[$1]}" --timeout "$TIMEOUT"
  fi
  say "${STORES[$1]} is ready at $SITE"
}

# Stores that another run of this script deploys.
later=" "
selected=()
for index in "${!STORES[@]}"; do
  # Two programs must never manage the same store, so check this first for all stores.
  check_manager "$index"
  if operated "${STORES[index]}"; then selected+=("$index"); fi
  if [ "$mode" = rest ] && [ -z "${WAITS_FOR[index]}" ]; then later+="${STORES[index]} "; fi
done
[ "${#selected[@]}" -gt 0 ] || { say "nothing to do: holdfast runs all stores here"; exit 0; }

if [ "$mode" != ready ]; then
  [ -z "$FILL_SECRETS" ] || "$root/$FILL_SECRETS"
  for index in "${selected[@]}"; do check_store "$index"; done
  check_secrets
  [ "$missing" -eq 0 ] || refuse "create these Secrets first: databases/README.md describes their content"
  for index in "${selected[@]}"; do deferred "${STORES[index]}" || deploy_store "$index"; done
fi
for index in "${selected[@]}"; do deferred "${STORES[index]}" || wait_for_store "$index"; done
