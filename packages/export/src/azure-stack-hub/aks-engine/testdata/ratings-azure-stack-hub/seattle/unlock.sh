#!/usr/bin/env bash
# Clears an operation that can't be completed because AKS Engine keeps failing or the cluster was repaired manually.
#   unlock.sh              shows an incomplete operation
#   unlock.sh OPERATION    marks it as complete, so that the other scripts can run
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=common.sh
source "$here/common.sh"

need flock
lock_state
operation="$(progress operation)"
target="$(progress target)"
if [ "$(progress phase)" != begun ]; then
  say "$SITE has no incomplete operation"
  exit 0
fi
case "$operation" in
  deploy) refuse "$SITE isn't built yet. Run deploy.sh, which continues or explains what to delete first." ;;
  scale) consequence="the stored output may have a wrong number of workers. Run scale.sh to correct it" ;;
  rotate-certs) consequence="nodes may have certificates from two authorities. Check that kubectl can connect before you scale or upgrade" ;;
  *) consequence="nodes may have different versions. Run upgrade.sh to upgrade the rest" ;;
esac
[ "${1:-}" = "$operation" ] || refuse "$operation ($target) isn't complete.
  To continue it, run $operation.sh again.
  To mark it as complete, run: unlock.sh $operation
  After that, $consequence."
record "$operation" given-up "$target"
say "$operation is marked as complete; $consequence"
