#!/usr/bin/env bash
# Creates the Secrets that this site's manifests refer to, from the values that _secrets/README.md lists.
# Run it with the deployer's kubectl context for that cluster, which can write these Secrets but not read them.
# You can run it again: it changes only what is different. Exit codes: 0 done; 1 a tool failed; 2 refused, or a value is missing.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
secrets() {
  begin
  stored ca.crt FLEET__RATINGS_DB_APP__CA_CRT
  stored password FLEET__RATINGS_DB_APP__PASSWORD
  fixed username ratings
  made_of read-uri 'postgresql://{username}:{password}@ratings-db-ro:5432/ratings'
  made_of uri 'postgresql://{username}:{password}@ratings-db-rw:5432/ratings'
  write ratings ratings-db-app Opaque
  begin
  stored age-identity FLEET__RATINGS_DB_BACKUP__AGE_IDENTITY
  stored volume-key FLEET__RATINGS_DB_BACKUP__VOLUME_KEY
  write ratings ratings-db-backup Opaque
  begin
  stored agent-token FLEET__RATINGS_DB_SYSTEM__AGENT_TOKEN
  stored ca.crt FLEET__RATINGS_DB_SYSTEM__CA_CRT
  stored replication-password FLEET__RATINGS_DB_SYSTEM__REPLICATION_PASSWORD
  stored superuser-password FLEET__RATINGS_DB_SYSTEM__SUPERUSER_PASSWORD
  write ratings ratings-db-system Opaque
  begin
  stored tls.crt SEATTLE__RATINGS_DB_TLS__TLS_CRT
  stored tls.key SEATTLE__RATINGS_DB_TLS__TLS_KEY
  write ratings ratings-db-tls kubernetes.io/tls
  voter_login holdfast-system holdfast-peer-boise BOISE__VOTER_LOGIN__KUBECONFIG
  voter_login holdfast-system holdfast-peer-portland PORTLAND__VOTER_LOGIN__KUBECONFIG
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
fetch() { # fetch VARIABLE FILE
  [ -n "${!1:-}" ] || return 1
  printf '%s' "${!1}" > "$2"
}

need kubectl
missing=0

# Collects the keys of a Secret, and writes it if it is complete.
begin() { rm -rf "$work/secret"; mkdir "$work/secret"; complete=yes; }

stored() { # stored KEY REFERENCE
  fetch "$2" "$work/secret/$1" 2> "$work/stderr" || {
    say "missing: $2, for the key $1"
    sed 's/^/  /' "$work/stderr" >&2
    complete=no
    missing=$((missing + 1))
  }
}

fixed() { printf '%s' "$2" > "$work/secret/$1"; } # fixed KEY VALUE

made_of() { # made_of KEY TEMPLATE: replaces {other-key} with the value of that key, without expanding that value
  local rest="$2" text="" key
  [ "$complete" = yes ] || return 0
  while [[ "$rest" == *"{"*"}"* ]]; do
    text+="${rest%%"{"*}"
    rest="${rest#*"{"}"
    key="${rest%%"}"*}"
    rest="${rest#*"}"}"
    text+="$(< "$work/secret/$key")"
  done
  printf '%s' "$text$rest" > "$work/secret/$1"
}

write() { # write NAMESPACE NAME TYPE
  local key
  local from=()
  [ "$complete" = yes ] || return 0
  for key in "$work/secret"/.[!.]* "$work/secret"/*; do
    [ ! -e "$key" ] || from+=("--from-file=${key##*/}=$key")
  done
  kubectl create secret generic "$2" --namespace "$1" --type "$3" "${from[@]}" --dry-run=client --output yaml |
    kubectl apply --server-side --field-manager holdfast-secrets --force-conflicts --filename -
}

# Another voter's login only exists after its site is deployed (publish-login.sh). Rerun this script at that point.
voter_login() { # voter_login NAMESPACE NAME REFERENCE
  begin
  if fetch "$3" "$work/secret/kubeconfig" 2> /dev/null; then
    write "$1" "$2" Opaque
  else
    say "not available yet: $3, for $2"
  fi
}

secrets
[ "$missing" -eq 0 ] || refuse "$missing values are missing, so their Secrets were not written"
