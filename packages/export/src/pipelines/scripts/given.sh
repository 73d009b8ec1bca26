# shellcheck shell=bash
# Azure Pipelines passes an unset variable as the literal text $(NAME).
given() { # given NAME...: requires these variables
  local name
  for name in "$@"; do
    case "${!name:-}" in "" | \$\(*) refuse "set $name" ;; esac
  done
}
