#!/usr/bin/env bash
# Rotates all cluster certificates. The Kubernetes API is unavailable while the control plane is updated, so drain the site first.
# If interrupted, run it again: it resumes with the same new certificates.
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=common.sh
source "$here/common.sh"

check_engine
[ -r "${HOLDFAST_SSH_KEY:-}" ] || refuse "set HOLDFAST_SSH_KEY to the file with the nodes' private SSH key"
ssh=(--ssh-host "$SSH_HOST" --linux-ssh-private-key "$HOLDFAST_SSH_KEY")
open_cluster
check_progress rotate-certs certificates
sign_in

# True if AKS Engine stopped during preparation, before any node got a new certificate. Any other step counts as a change.
only_prepared() {
  [ -e "$made" ] || return 0
  grep -E 'INFO|level=info' "$WORK/tmp/engine.log" | tail -n 1 |
    grep -qE 'Writing artifacts to output directory|Waiting for cluster nodes readiness|Checking health of'
}

made="$OUTPUT/_rotate_certs_output/apimodel.json"
again=()
if is_unfinished rotate-certs && [ -e "$made" ]; then
  say "continuing with the existing new certificates"
  jq .properties.certificateProfile "$made" > "$WORK/certificates.json"
  # Some control-plane nodes may already have the new certificates and be unreachable.
  again=(--certificate-profile "$WORK/certificates.json" --force)
else
  rm -rf "$OUTPUT/_rotate_certs_output" "$OUTPUT/_rotate_certs_backup"
fi

begin rotate-certs certificates
code=0
run_engine rotate-certs --api-model "$MODEL" --location "$LOCATION" --resource-group "$RESOURCE_GROUP" \
  "${ssh[@]}" "${again[@]}" "${AUTH[@]}" || code=$?
if [ "$code" -ne 0 ]; then
  if only_prepared && take_back; then
    fail "$ENGINE rotate-certs failed with exit code $code, without changing any node: $(engine_error)
  Fix the cause. You can run any script."
  fi
  fail "$ENGINE rotate-certs failed with exit code $code: $(engine_error)
  Fix the cause, then run rotate-certs.sh again to continue."
fi
finish rotate-certs certificates
say "$SITE has new certificates. Distribute new kubeconfig files, and renew the controllers' logins"
