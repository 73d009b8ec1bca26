#!/usr/bin/env bash
# Fails if an older run of this pipeline is still active, because two runs could change two sites at once.
# Environment: variables of Azure Pipelines, and SYSTEM_ACCESSTOKEN.
# Rendered by holdfast. Don't edit this file: change the fleet file and render it again.
set -euo pipefail

source ../../syntax/prelude.sh
need curl jq
source given.sh
given SYSTEM_ACCESSTOKEN SYSTEM_COLLECTIONURI SYSTEM_TEAMPROJECTID SYSTEM_DEFINITIONID BUILD_BUILDID
runs="$(printf 'header = "Authorization: Bearer %s"\n' "$SYSTEM_ACCESSTOKEN" |
  curl --config - --silent --show-error --fail --retry 3 --max-time 60 \
    "${SYSTEM_COLLECTIONURI%/}/$SYSTEM_TEAMPROJECTID/_apis/build/builds?definitions=$SYSTEM_DEFINITIONID&statusFilter=inProgress&api-version=6.0")"
older="$(jq --raw-output --argjson this "$BUILD_BUILDID" '[.value[] | select(.id < $this) | .buildNumber] | join(", ")' <<< "$runs")"
[ -z "$older" ] || refuse "$older is still active, perhaps waiting for approval. Wait until it has finished or cancel it, then run this one again"
