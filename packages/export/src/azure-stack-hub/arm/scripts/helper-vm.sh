#!/bin/sh
# Sets up this machine to run AKS Engine. You can run it again.
# Environment: TOOLS_URL is the URL of a folder with SHA256SUMS and the files that it lists; TOOLS_SHA256 is the checksum of SHA256SUMS.
set -eu
ENGINE_VERSION=''
. install-tools.sh
for tool in aks-engine-azurestack az kubectl jq age; do
  command -v "$tool" > /dev/null || { echo "$tool is missing from the tools folder" >&2; exit 1; }
done
# Each release requires its own base image, which must match the one on the Hub.
aks-engine-azurestack version | grep -qF "v$ENGINE_VERSION" || { echo "aks-engine-azurestack is not version $ENGINE_VERSION" >&2; exit 1; }
