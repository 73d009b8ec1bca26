#!/bin/sh
# Sets up this machine to run AKS Engine. You can run it again.
# Environment: TOOLS_URL is the URL of a folder with SHA256SUMS and the files that it lists; TOOLS_SHA256 is the checksum of SHA256SUMS.
set -eu
ENGINE_VERSION=0.85.0
umask 022
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
cd "$work"
fetch() { curl --fail --silent --show-error --location --retry 5 --output "$1" "$TOOLS_URL/$1"; }
fetch SHA256SUMS
echo "$TOOLS_SHA256  SHA256SUMS" | sha256sum --check --quiet -
cut -c 67- SHA256SUMS > names
while IFS= read -r name; do
  case $name in
    */* | .* | -* | "") echo "SHA256SUMS contains an invalid file name: '$name'" >&2; exit 1 ;;
  esac
  fetch "$name"
done < names
sha256sum --check --quiet SHA256SUMS
while IFS= read -r name; do
  case $name in
    vsts-agent* | actions-runner*) ;;
    *.deb) dpkg --install "$name" < /dev/null ;;
    *.crt)
      install -m 0644 -t /usr/local/share/ca-certificates "$name"
      update-ca-certificates
      ;;
    *.tar.gz)
      rm -rf unpacked
      mkdir unpacked
      tar --extract --gzip --no-same-owner --file "$name" --directory unpacked
      find unpacked -type f -perm /100 -exec install -m 0755 -t /usr/local/bin {} +
      ;;
    *) install -m 0755 -t /usr/local/bin "$name" ;;
  esac
done < names
for tool in aks-engine-azurestack az kubectl jq age; do
  command -v "$tool" > /dev/null || { echo "$tool is missing from the tools folder" >&2; exit 1; }
done
# Each release requires its own base image, which must match the one on the Hub.
aks-engine-azurestack version | grep -qF "v$ENGINE_VERSION" || { echo "aks-engine-azurestack is not version $ENGINE_VERSION" >&2; exit 1; }
