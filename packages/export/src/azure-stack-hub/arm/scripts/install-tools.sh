# shellcheck shell=sh disable=SC2164
umask 022
. proxy.sh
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
