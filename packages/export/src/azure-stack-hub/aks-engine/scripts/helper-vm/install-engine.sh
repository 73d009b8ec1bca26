#!/usr/bin/env bash
# Installs AKS Engine on the helper VM, and checks for the other required tools. Usage:
#   install-engine.sh GET-AKSE.SH         get-akse.sh from Azure/aks-engine-azurestack; review it first
#   install-engine.sh ARCHIVE.tar.gz      a local release archive, for a Hub without Internet access
# Neither the installer nor the archive verifies the download. Set AKS_ENGINE_SHA256 to the checksum of a binary that you trust.
# If it isn't set, this script prints the checksum and exits.
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
# shellcheck source=../common.sh
source "$here/common.sh"

source_file="${1:-}"
folder="${AKSE_INSTALL_DIR:-/usr/local/bin}"
[ -r "$source_file" ] || refuse "the argument must be get-akse.sh or an archive of release $ENGINE_VERSION"

as_root=()
if [ "$(id -u)" -ne 0 ]; then as_root=(sudo); fi

staging="$(mktemp -d)"
trap 'rm -rf "$staging"' EXIT
chmod 755 "$staging"
case "$source_file" in
  *.tar.gz)
    tar -C "$staging" -xzf "$source_file"
    program="$(find "$staging" -type f -name "$ENGINE" | head -n 1)"
    ;;
  *)
    # Releases are tagged release-v0.85.0; older ones v0.81.1.
    for tag in "release-v$ENGINE_VERSION" "v$ENGINE_VERSION"; do
      if AKSE_INSTALL_DIR="$staging" bash "$source_file" --version "$tag" --no-sudo; then break; fi
    done
    program="$staging/$ENGINE"
    ;;
esac
[ -f "$program" ] || fail "$source_file doesn't contain $ENGINE"

sum="$(sha256sum "$program" | cut -d ' ' -f 1)"
[ -n "${AKS_ENGINE_SHA256:-}" ] || refuse "the SHA-256 of the program is $sum. Verify it, then run this again with AKS_ENGINE_SHA256 set to it"
[ "$sum" = "$AKS_ENGINE_SHA256" ] || refuse "the SHA-256 of the program is $sum, not $AKS_ENGINE_SHA256"
"${as_root[@]}" install -m 755 "$program" "$folder/$ENGINE"
PATH="$folder:$PATH" check_engine
need age az flock jq shred
say "installed $ENGINE $ENGINE_VERSION in $folder"
