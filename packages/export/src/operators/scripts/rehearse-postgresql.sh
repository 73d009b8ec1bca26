#!/bin/sh
set -eu
NAME=''
DATABASE=''
# Reads every row of every table.
query="select coalesce(sum((xpath('/row/c/text()', query_to_xml(format('select count(*) as c from %I.%I', schemaname, relname), false, true, '')))[1]::text::bigint), 0) from pg_stat_user_tables"
kubectl delete clusters.postgresql.cnpg.io "$NAME" --ignore-not-found --wait
kubectl apply --filename /rehearsal/cluster.yaml
kubectl wait "clusters.postgresql.cnpg.io/$NAME" --for=condition=Ready --timeout=4h
rows=$(kubectl exec "$NAME-1" --container postgres -- psql --no-psqlrc --tuples-only --no-align --dbname "$DATABASE" --command "$query")
echo "restored and read: $rows rows"
[ "$rows" -gt 0 ]
kubectl delete clusters.postgresql.cnpg.io "$NAME" --wait
