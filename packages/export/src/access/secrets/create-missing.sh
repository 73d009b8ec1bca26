#!/usr/bin/env bash
# Creates the random values and certificates that are missing in the vault, and lists those that you have to provide.
# Existing values aren't changed. To replace one, see the runbook: openssl rand -hex 32 | tr -d '\n' | put.sh REFERENCE
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail
values() { :; }

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
need openssl
# shellcheck source=../../secret-storage/key-vault.sh
source provider.sh

random() {
  if present "$1"; then return 0; fi
  openssl rand -hex 32 | tr -d '\n' > "$work/value"
  put "$1" "$work/value"
  say "created $1"
}

yours() { # yours REFERENCE PURPOSE
  present "$1" || say "please provide $1: $2"
}

source certificates.sh
values
