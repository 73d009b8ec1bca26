# shellcheck shell=sh
SETTINGS=''
sed -i '/^\(HTTP\|HTTPS\|NO\|http\|https\|no\)_\(PROXY\|proxy\)=/d' /etc/environment
printf '%s\n' "$SETTINGS" >> /etc/environment
set -a
# shellcheck disable=SC1091
. /etc/environment
set +a
