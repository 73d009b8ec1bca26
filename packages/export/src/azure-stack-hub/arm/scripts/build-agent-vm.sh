#!/bin/sh
# Sets up this machine as a pipeline agent. You can run it again.
# Environment: TOOLS_URL is the URL of a folder with SHA256SUMS and the files that it lists; TOOLS_SHA256 is the checksum of SHA256SUMS.
set -eu
AGENT_NAME=''
. install-tools.sh
id -u agent > /dev/null 2>&1 || useradd --system --user-group --create-home --home-dir /opt/agent --shell /bin/sh agent
as_agent() { HOME=/opt/agent setpriv --reuid=agent --regid=agent --init-groups "$@"; }
# shellcheck source=register-jenkins.sh
. register.sh
