# shellcheck shell=bash disable=SC2154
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
