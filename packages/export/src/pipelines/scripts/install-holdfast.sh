# shellcheck shell=bash
if ! command -v holdfast > /dev/null; then
  # There is no default, because a public registry may have an unrelated package with this name.
  case "${HOLDFAST_PACKAGE:-}" in
    "" | \$\(*) refuse "install holdfast on this machine, or set HOLDFAST_PACKAGE to the path or URL of its package" ;;
  esac
  npm install --global "$HOLDFAST_PACKAGE"
fi
