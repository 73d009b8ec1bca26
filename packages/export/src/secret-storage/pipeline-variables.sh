# shellcheck shell=bash
fetch() { # fetch VARIABLE FILE
  [ -n "${!1:-}" ] || return 1
  printf '%s' "${!1}" > "$2"
}
