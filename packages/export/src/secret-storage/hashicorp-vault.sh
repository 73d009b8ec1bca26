# shellcheck shell=bash disable=SC2154
DEFAULT_ADDRESS=''
DEFAULT_MOUNT=''
need vault
export VAULT_ADDR="${VAULT_ADDR:-$DEFAULT_ADDRESS}"
MOUNT="${VAULT_MOUNT:-$DEFAULT_MOUNT}"

# If the environment contains an AppRole, log in with it. The token is only used by this script.
if [ -z "${VAULT_TOKEN:-}" ] && [ -n "${VAULT_ROLE_ID:-}" ]; then
  VAULT_TOKEN="$(printf '%s' "$VAULT_SECRET_ID" | vault write -field=token auth/approle/login role_id="$VAULT_ROLE_ID" secret_id=-)"
  export VAULT_TOKEN
fi

fetch() { # fetch PATH#FIELD FILE
  vault kv get -mount="$MOUNT" -field="${1##*#}" "${1%#*}" > "$2"
}

put() { # put PATH#FIELD FILE: keeps the other fields
  vault kv patch -mount="$MOUNT" "${1%#*}" "${1##*#}=@$2" > /dev/null 2>&1 ||
    vault kv put -mount="$MOUNT" -cas=0 "${1%#*}" "${1##*#}=@$2" > /dev/null
}

present() { # present PATH#FIELD
  if fetch "$1" "$work/value" 2> "$work/stderr"; then return 0; fi
  grep -q -e 'No value found' -e 'not present in secret' "$work/stderr" || refuse "can't read $1: $(< "$work/stderr")"
  return 1
}
