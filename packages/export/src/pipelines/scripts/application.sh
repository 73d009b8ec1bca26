#!/usr/bin/env bash
# Deploys the fleet file to this site. You can run it again.
# With the argument first-deploy it doesn't wait until the site is healthy, because stores need the votes of all sites first.
# Environment: DEPLOYER_KUBECONFIG, the content of the deployer's kubeconfig; HOLDFAST_FLEET_FILE and HOLDFAST_PACKAGE, as in check.sh;
# HOLDFAST_OPERATED_STORES, as in databases.sh.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
SITE=''
FILL_SECRETS=''
PUBLISH_LOGIN=''

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)"
source apply-command.sh

kubectl apply --server-side --field-manager holdfast --force-conflicts --filename "$root/kubernetes/$SITE/00-namespaces.yaml"
[ -z "$FILL_SECRETS" ] || "$root/$FILL_SECRETS"
if [ -n "$PUBLISH_LOGIN" ] || [ "${1:-}" = first-deploy ]; then "${apply[@]}" --no-wait; fi
# Publish the login before anything waits, because the other sites need it to vote.
if [ -n "$PUBLISH_LOGIN" ]; then
  # The API server adds the token shortly after the Secret was created.
  for ((attempt = 1; attempt <= 10; attempt++)); do
    ! "$root/$PUBLISH_LOGIN" || break
    [ "$attempt" -lt 10 ] || refuse "the login of $SITE's voter was not published"
    sleep 3
  done
fi
[ "${1:-}" = first-deploy ] || "${apply[@]}"
