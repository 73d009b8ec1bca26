# shellcheck shell=sh disable=SC2154,SC2164
if [ ! -f /opt/agent/.agent ]; then
  tar --extract --gzip --file "$(ls "$work"/vsts-agent*.tar.gz)" --directory /opt/agent
  chown -R agent:agent /opt/agent
  /opt/agent/bin/installdependencies.sh
  cd /opt/agent
  export VSTS_AGENT_INPUT_TOKEN="$AGENT_TOKEN"
  as_agent ./config.sh --unattended --acceptTeeEula --replace --url "$SERVER_URL" --auth pat --pool "$POOL" --agent "$AGENT_NAME"
  ./svc.sh install agent
fi
unset AGENT_TOKEN VSTS_AGENT_INPUT_TOKEN
cd /opt/agent
./svc.sh start
