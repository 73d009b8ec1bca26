# shellcheck shell=sh
command -v java > /dev/null || { apt-get update && apt-get install --yes --no-install-recommends default-jre-headless; }
as_agent curl --fail --silent --show-error --output /opt/agent/agent.jar "$SERVER_URL/jnlpJars/agent.jar"
(umask 077 && printf '%s' "$AGENT_TOKEN" > /opt/agent/secret)
chown agent:agent /opt/agent/secret
unset AGENT_TOKEN
cat > /etc/systemd/system/jenkins-agent.service << UNIT
[Unit]
Description=Jenkins agent with label $POOL
Wants=network-online.target
After=network-online.target

[Service]
User=agent
EnvironmentFile=-/etc/environment
WorkingDirectory=/opt/agent
ExecStart=/usr/bin/java -jar agent.jar -url "$SERVER_URL" -secret @/opt/agent/secret -name $AGENT_NAME -webSocket -workDir /opt/agent
Restart=always

[Install]
WantedBy=multi-user.target
UNIT
systemctl daemon-reload
systemctl enable --now jenkins-agent
