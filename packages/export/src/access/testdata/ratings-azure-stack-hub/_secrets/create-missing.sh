#!/usr/bin/env bash
# Creates the random values and certificates that are missing in the vault, and lists those that you have to provide.
# Existing values aren't changed. To replace one, see the runbook: openssl rand -hex 32 | tr -d '\n' | put.sh REFERENCE
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
values() {
  random fleet--ratings-mongodb-app--password
  random fleet--ratings-mongodb-system--password
  yours seattle--ratings-mongodb-tls--ca-crt 'certificate authority of the members'
  yours seattle--ratings-mongodb-tls--tls-combined-pem 'key and certificate of this site'\''s members in one file, for the name or address 10.100.1.101 (server and client authentication); all members must have the same O and OU, which identify them, and no other certificate may have these'
  yours fleet--azure-dns--client-secret 'lets cert-manager write to ratings.contoso.com'
  yours fleet--azure-monitor--connection-string 'connects to the Application Insights resource for logs and metrics'
  yours seattle--hub--client-id 'application ID of the service principal'
  yours seattle--hub--tenant-id 'tenant ID of the service principal, or adfs if you use AD FS'
  yours seattle--hub--subscription-id 'ID of the subscription ratings-seattle'
  yours seattle--hub--client-secret 'the service principal'\''s secret'
  yours seattle--engine-state--age-identity 'decrypts the output of AKS Engine (age)'
  yours seattle--ssh--private-key 'SSH access to the nodes'
  random fleet--vpn-orlando-seattle--shared-key
  random fleet--vpn-azure-central-seattle--shared-key
  yours orlando--ratings-mongodb-tls--ca-crt 'certificate authority of the members'
  yours orlando--ratings-mongodb-tls--tls-combined-pem 'key and certificate of this site'\''s members in one file, for the name or address 10.101.1.101 (server and client authentication); all members must have the same O and OU, which identify them, and no other certificate may have these'
  yours orlando--hub--client-id 'application ID of the service principal'
  yours orlando--hub--tenant-id 'tenant ID of the service principal, or adfs if you use AD FS'
  yours orlando--hub--subscription-id 'ID of the subscription ratings-orlando'
  yours orlando--hub--client-secret 'the service principal'\''s secret'
  yours orlando--engine-state--age-identity 'decrypts the output of AKS Engine (age)'
  yours orlando--ssh--private-key 'SSH access to the nodes'
  random fleet--vpn-azure-central-orlando--shared-key
  yours azure-central--ratings-mongodb-tls--ca-crt 'certificate authority of the members'
  yours azure-central--ratings-mongodb-tls--tls-combined-pem 'key and certificate of this site'\''s members in one file, for the name or address 10.102.1.11 (server and client authentication); all members must have the same O and OU, which identify them, and no other certificate may have these'
  yours azure-central--gateway--address 'public address of the VPN gateway (not secret)'
  yours azure-central--admin--kubeconfig 'administrator access to the cluster'
}

set +x
umask 077
say() { printf '%s\n' "$*" >&2; }
refuse() { say "refused: $*"; exit 2; }
need() {
  local tool
  for tool in "$@"; do command -v "$tool" > /dev/null || refuse "$tool isn't installed"; done
}
# Secrets are kept in this memory-backed folder, and never passed as arguments.
work="$(mktemp -d "${HOLDFAST_WORK_DIR:-${XDG_RUNTIME_DIR:-/dev/shm}}/holdfast-secrets.XXXXXX")"
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM HUP
need openssl
VAULT=ratings-global-kv
need az

# First run az login, with an identity that can get secrets (and set them, for scripts that store some).
fetch() { # fetch REFERENCE FILE
  rm -f "$2"
  az keyvault secret download --vault-name "$VAULT" --name "$1" --file "$2" --encoding utf-8 --output none
}

put() { # put REFERENCE FILE
  az keyvault secret set --vault-name "$VAULT" --name "$1" --file "$2" --encoding utf-8 --output none
}

present() { # present REFERENCE
  if [ ! -e "$work/names" ]; then
    az keyvault secret list --vault-name "$VAULT" --query '[].name' --output tsv > "$work/names" || refuse "can't list the secrets in $VAULT"
  fi
  grep -qixF -e "$1" "$work/names"
}

random() {
  if present "$1"; then return 0; fi
  openssl rand -hex 32 | tr -d '\n' > "$work/value"
  put "$1" "$work/value"
  say "created $1"
}

yours() { # yours REFERENCE PURPOSE
  present "$1" || say "please provide $1: $2"
}

values
