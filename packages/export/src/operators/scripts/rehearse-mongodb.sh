#!/bin/sh
set -eu
NAME=''
POD=''
PLACEHOLDER=''
kubectl delete psmdb-restore "$NAME-restore" --ignore-not-found --wait
kubectl delete psmdb "$NAME" --ignore-not-found --wait
kubectl apply --filename /rehearsal/cluster.yaml
kubectl wait "psmdb/$NAME" --for='jsonpath={.status.state}=ready' --timeout=4h
# The agent lists the object store at startup, so wait for the latest backup to appear.
backup=
for _ in $(seq 60); do
  backup=$(kubectl exec "$POD" --container backup-agent -- pbm list --out json | jq --raw-output '[.snapshots[]? | select(.status == "done")] | sort_by(.restoreTo) | last | .name // empty')
  [ -z "$backup" ] || break
  sleep 10
done
[ -n "$backup" ]
sed "s/$PLACEHOLDER/$backup/" /rehearsal/restore.yaml | kubectl apply --filename -
kubectl wait "psmdb-restore/$NAME-restore" --for='jsonpath={.status.state}=ready' --timeout=4h
# Pass the login on standard input. Arguments would appear in the API server's audit log and the process list.
documents=$(printf '%s\n' "$MONGODB_USER" "$MONGODB_PASSWORD" | kubectl exec --stdin "$POD" --container mongod -- sh -c "$(cat /rehearsal/read.sh)" read.sh "$(cat /rehearsal/read.js)")
echo "restored $backup and read: $documents documents"
[ "$documents" -gt 0 ]
kubectl delete psmdb-restore "$NAME-restore" --wait
kubectl delete psmdb "$NAME" --wait
