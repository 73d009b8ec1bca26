#!/usr/bin/env bash
# put.sh REFERENCE < VALUE
# Stores standard input in the vault.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail

source ../../syntax/prelude.sh
source ../../syntax/work-folder.sh
# shellcheck source=../../secret-storage/key-vault.sh
source provider.sh

cat > "$work/value"
[ -s "$work/value" ] || refuse "there is no value for ${1:?usage: put.sh REFERENCE < VALUE}"
put "$1" "$work/value"
