# shellcheck shell=bash disable=SC2154
use_kubeconfig() { # use_kubeconfig VARIABLE
  [ -n "${!1:-}" ] || refuse "set $1 to the kubeconfig (its text, not a path)"
  printf '%s\n' "${!1}" > "$work/kubeconfig"
  unset "$1"
  export KUBECONFIG="$work/kubeconfig"
}
