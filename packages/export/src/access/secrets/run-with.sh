#!/usr/bin/env bash
# run-with.sh NAME=REFERENCE... -- COMMAND ARGUMENTS...
# Runs a command with stored values in its environment. README.md lists them.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
# shellcheck source=../../secret-storage/key-vault.sh
source provider.sh

values=()
while [ "$#" -gt 0 ] && [ "$1" != -- ]; do
  fetch "${1#*=}" "$work/value" || refuse "there is no value for ${1%%=*}: ${1#*=}"
  values+=("${1%%=*}" "$(< "$work/value")")
  shift
done
[ "$#" -gt 1 ] || refuse "usage: run-with.sh NAME=REFERENCE... -- COMMAND ARGUMENTS..."
shift
# Export all values at the end, so that none affects how the next one is read.
for ((index = 0; index < ${#values[@]}; index += 2)); do export "${values[index]}=${values[index + 1]}"; done
rm -rf "$work"
exec "$@"
