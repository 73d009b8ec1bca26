#!/usr/bin/env bash
# Checks the fleet file, and that the rendered files are up to date. Writes reports to RESULTS (default: results).
# Environment: HOLDFAST_FLEET_FILE (default: holdfast.yaml), HOLDFAST_PACKAGE: package to install if holdfast is missing.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail

source ../../syntax/prelude.sh
root="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
fleet="${HOLDFAST_FLEET_FILE:-holdfast.yaml}"
results="${RESULTS:-results}"
mkdir -p "$results"
source install-holdfast.sh
code=0
holdfast check "$fleet" --format sarif > "$results/check.sarif" || code=$?
holdfast check "$fleet" --format junit > "$results/check.xml" || true
holdfast check "$fleet" || true
[ "$code" -eq 0 ] || exit "$code"
holdfast render "$fleet" --diff "$root" || refuse "the rendered files don't match $fleet. Render again, and commit"
