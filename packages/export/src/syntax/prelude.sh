# shellcheck shell=bash
set +x
umask 077
say() { printf '%s\n' "$*" >&2; }
refuse() { say "refused: $*"; exit 2; }
need() {
  local tool
  for tool in "$@"; do command -v "$tool" > /dev/null || refuse "$tool isn't installed"; done
}
