#!/usr/bin/env bash
# Creates the Secrets for this site's cluster add-ons, from the values that _secrets/README.md lists.
# Run it with the administrator's kubectl context for that cluster. You can run it again: it changes only what is different.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
NAMESPACES=(cert-manager monitoring)
secrets() {
  begin
  stored client-secret fleet--azure-dns--client-secret
  write cert-manager azure-dns Opaque
  begin
  stored connection-string fleet--azure-monitor--connection-string
  write monitoring azure-monitor Opaque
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
VAULT=ratings-global-kv
need az

# First run az login, with an identity that can get secrets (and set them, for scripts that store some).
fetch() { # fetch REFERENCE FILE
  rm -f "$2"
  az keyvault secret download --vault-name "$VAULT" --name "$1" --file "$2" --encoding utf-8 --output none
}

put() { # put REFERENCE FILE
  az keyvault secret set --vault-name "$VAULT" --name "$1" --file "$2" --encoding utf-8 --output none
}

present() { # present REFERENCE
  if [ ! -e "$work/names" ]; then
    az keyvault secret list --vault-name "$VAULT" --query '[].name' --output tsv > "$work/names" || refuse "can't list the secrets in $VAULT"
  fi
  grep -qixF -e "$1" "$work/names"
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

for namespace in "${NAMESPACES[@]}"; do
  kubectl create namespace "$namespace" --dry-run=client --output yaml | kubectl apply --server-side --filename -
done
secrets
[ "$missing" -eq 0 ] || refuse "$missing values are missing, so their Secrets were not written"
