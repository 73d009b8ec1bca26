# shellcheck shell=sh disable=SC2154,SC2164
if [ ! -f /opt/agent/.runner ]; then
  tar --extract --gzip --file "$(ls "$work"/actions-runner*.tar.gz)" --directory /opt/agent
  chown -R agent:agent /opt/agent
  /opt/agent/bin/installdependencies.sh
  cd /opt/agent
  export ACTIONS_RUNNER_INPUT_TOKEN="$AGENT_TOKEN"
  as_agent ./config.sh --unattended --replace --url "$SERVER_URL" --name "$AGENT_NAME" --labels "$POOL"
  ./svc.sh install agent
fi
unset AGENT_TOKEN ACTIONS_RUNNER_INPUT_TOKEN
cd /opt/agent
./svc.sh start
