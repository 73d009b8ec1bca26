#!/usr/bin/env bash
# databases.sh deploy | first-deploy | redeploy | scale | upgrade | upgrade-os-image | rotate-certs | rest | ready
# Deploys the stores in HOLDFAST_OPERATED_STORES at this site as resources of their operators, and ignores others. You can run it again.
# Shows the changes, applies them, and waits until each store is ready. Never recreates an existing store, and never moves its primary.
# Mode first-deploy skips stores that depend on a later site, and mode rest deploys those. Mode ready only waits for all stores.
# Environment: ADMIN_KUBECONFIG, the content of the administrator's kubeconfig; HOLDFAST_OPERATED_STORES.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=''
NAMESPACE=''
OWN_SELECTOR=''
FILL_SECRETS=''
# Each list has one entry per store. An empty entry means that the setting doesn't apply to that store.
STORES=()
RESOURCES=()
DEFINITIONS=()
CERTIFICATES=()
FIRST_SITES=()
RECOVERY_HINTS=()
WAITS_FOR=()
LEADER_FIELDS=()
LEADER_DEFAULTS=()
LEADERS=()
READY_CONDITIONS=()
POD_SELECTORS=()
POD_COUNTS=()
check_secrets() { :; }

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
need kubectl diff
case "${1:-}" in
  deploy | first-deploy | redeploy | scale | upgrade | upgrade-os-image | rotate-certs | rest | ready) mode="$1" ;;
  *) refuse "usage: databases.sh deploy | first-deploy | redeploy | scale | upgrade | upgrade-os-image | rotate-certs | rest | ready" ;;
esac
source kubeconfig.sh
use_kubeconfig ADMIN_KUBECONFIG
source operated.sh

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
