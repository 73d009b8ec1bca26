# shellcheck shell=bash
# Sourced by the scripts in this folder, which set "here". Rendered by holdfast. Don't edit.
#
# AKS Engine writes every private key of the cluster into its output folder, unencrypted, and needs that folder for each later
# command. The scripts decrypt it only in memory (tmpfs). The copy on disk is encrypted with age:
#   $STATE/state-000001.tar.age, state-000002.tar.age, ...   one per change; the latest is current, older ones are kept
#   $STATE/progress                                          status of the last operation; contains no secrets
# Exit codes: 0 done; 1 a tool failed; 2 refused, nothing was changed; 130 or 143 interrupted.

umask 077
here="${here:?}"
# shellcheck source=cluster.sh
source "$here/cluster.sh"

ENGINE=aks-engine-azurestack
STATE="${HOLDFAST_STATE_DIR:-$HOME/.local/state/holdfast/aks-engine}/$FLEET/$SITE"
WORK_ROOT="${HOLDFAST_WORK_DIR:-${XDG_RUNTIME_DIR:-/dev/shm}}"
WORK="$WORK_ROOT/holdfast-aks-engine-$(id -u)-$FLEET-$SITE"
OUTPUT="$WORK/_output/$DNS_PREFIX"
MODEL="$OUTPUT/apimodel.json"
GENERATIONS_KEPT=10
CHECKPOINT_SECONDS="${HOLDFAST_CHECKPOINT_SECONDS:-5}"

engine_pid=""
sealed_digest=""
AUTH=()

say() { printf '%s\n' "$*" >&2; }
fail() { say "error: $*"; exit 1; }
refuse() { say "refused: $*"; exit 2; }

need() {
  local tool
  for tool in "$@"; do
    command -v "$tool" > /dev/null || refuse "$tool isn't installed"
  done
}

is_guid() { [[ "$1" =~ ^[0-9a-fA-F]{8}(-[0-9a-fA-F]{4}){3}-[0-9a-fA-F]{12}$ ]]; }

# --- The encrypted state ---------------------------------------------------------------------------------------------

newest_generation() {
  local file newest=0 number
  for file in "$STATE"/state-*.tar.age; do
    [ -e "$file" ] || continue
    number="${file##*/state-}"
    number="${number%.tar.age}"
    if ((10#$number > newest)); then newest=$((10#$number)); fi
  done
  printf '%s\n' "$newest"
}

generation_file() { printf '%s/state-%06d.tar.age\n' "$STATE" "$1"; }

output_digest() { (cd "$WORK/_output" && find . -type f -print0 | sort -z | xargs -0 sha256sum | sha256sum | cut -d ' ' -f 1); }

# Encrypts standard input and writes it to FILE atomically.
encrypt_into() { # encrypt_into FILE
  local recipient arguments=()
  for recipient in "${STATE_RECIPIENTS[@]}"; do arguments+=(--recipient "$recipient"); done
  age --encrypt "${arguments[@]}" > "$1" && sync "$1"
}

# Stores a folder of $WORK as FILE.
store() { # store FOLDER FILE
  local partial="${2%/*}/.${2##*/}.partial"
  # If tar fails, the pipeline fails and the file isn't renamed.
  tar -C "$WORK" -cf - "$1" | encrypt_into "$partial" && mv -f "$partial" "$2"
}

# Stores the output folder as a new generation if it has changed.
seal() {
  local digest next
  [ -e "$MODEL" ] || return 0
  digest="$(output_digest)" || return 1
  [ "$digest" != "$sealed_digest" ] || return 0
  if ! jq -e . "$MODEL" > /dev/null 2>&1; then
    say "warning: apimodel.json was truncated while $ENGINE was writing it: keeping the previously stored output"
    return 0
  fi
  next=$(($(newest_generation) + 1))
  store _output "$(generation_file "$next")" || return 1
  printf '%s\n' "$next" > "$WORK/generation" || return 1
  sealed_digest="$digest"
  rm -f "$(generation_file "$((next - GENERATIONS_KEPT))")"
}

unseal() { # unseal GENERATION
  [ -n "${HOLDFAST_AGE_IDENTITY:-}" ] || refuse "set HOLDFAST_AGE_IDENTITY to the file with your age identity"
  # Move the folder into place only when it is complete, so that partial output is never stored.
  mkdir "$WORK/opening"
  age --decrypt --identity "$HOLDFAST_AGE_IDENTITY" "$(generation_file "$1")" | tar -C "$WORK/opening" -xf - ||
    fail "could not open $(generation_file "$1")"
  [ -e "$WORK/opening/_output/$DNS_PREFIX/apimodel.json" ] ||
    fail "$(generation_file "$1") doesn't contain the output of the cluster $DNS_PREFIX"
  mv "$WORK/opening/_output" "$WORK/_output"
  sealed_digest="$(output_digest)"
}

wipe() {
  [ -d "$WORK" ] || return 0
  find "$WORK" -type f -exec shred --force --remove {} + 2> /dev/null || true
  rm -rf "$WORK"
}

# Recovers the output of a command that was killed before storing it. That output is the latest, unless another command has stored
# a generation since.
adopt_leftovers() {
  local base=0
  if [ ! -O "$WORK" ] || [ -L "$WORK" ]; then refuse "$WORK belongs to another user"; fi
  if [ -e "$MODEL" ] && jq -e . "$MODEL" > /dev/null 2>&1; then
    [ ! -e "$WORK/generation" ] || base="$(< "$WORK/generation")"
    [ "$base" = "$(newest_generation)" ] ||
      refuse "an earlier command left its output in $WORK, but $STATE contains a newer one. Compare them, and delete the folder"
    say "storing the output of an earlier command that was killed"
    seal || fail "could not store $OUTPUT"
  fi
  wipe
}

# AKS Engine inherits the lock, so if the script is killed, no other script can start until the engine exits.
lock_state() {
  mkdir -p "$STATE"
  exec 9> "$STATE/lock"
  flock -n 9 || refuse "another command is running for $SITE"
}

open_state() {
  local generation
  need age flock jq sha256sum shred tar
  [ "${#STATE_RECIPIENTS[@]}" -gt 0 ] ||
    refuse "there is no key to encrypt the cluster's output: add age recipients to access.stateRecipients in the fleet file, and render again"
  [ "$(stat -f -c %T "$WORK_ROOT" 2> /dev/null)" = tmpfs ] ||
    refuse "$WORK_ROOT isn't a memory-backed folder (tmpfs): set HOLDFAST_WORK_DIR to one that is"
  lock_state
  [ ! -e "$WORK" ] || adopt_leftovers
  mkdir -m 700 "$WORK"
  trap 'put_away $?' EXIT
  trap 'interrupted 130' INT
  trap 'interrupted 143' TERM HUP
  mkdir "$WORK/tmp"
  # AKS Engine and az write their own files with tokens and endpoints.
  export TMPDIR="$WORK/tmp" AZURE_CONFIG_DIR="$WORK/az"
  generation="$(newest_generation)"
  printf '%s\n' "$generation" > "$WORK/generation"
  if [ "$generation" -gt 0 ]; then unseal "$generation"; fi
}

put_away() { # put_away EXIT-CODE
  local code="$1"
  trap - EXIT
  trap '' INT TERM HUP
  if ! seal; then
    say "error: could not encrypt and store the output. It stays in $WORK, only in memory, until the next command stores it"
    exit "$((code == 0 ? 1 : code))"
  fi
  wipe
  exit "$code"
}

interrupted() { # interrupted EXIT-CODE
  say "interrupted: storing the current output. Run the same script again to continue"
  if [ -n "$engine_pid" ]; then
    kill -TERM "$engine_pid" 2> /dev/null || true
    wait "$engine_pid" || true
  fi
  exit "$1"
}

# --- Progress: an operation must be complete before another one starts -----------------------------------------------------

progress() { # progress KEY
  [ ! -e "$STATE/progress" ] || sed -n "s/^$1=//p" "$STATE/progress"
}

record() { # record OPERATION PHASE TARGET
  {
    printf 'operation=%s\nphase=%s\ntarget=%s\n' "$1" "$2" "$3"
    printf 'model=%s\n' "${deployed_model:-$(progress model)}"
  } > "$STATE/.progress.partial"
  mv -f "$STATE/.progress.partial" "$STATE/progress"
}

is_unfinished() { [ "$(progress operation)" = "$1" ] && [ "$(progress phase)" = begun ]; }

# Another operation, or the same one with another target, would leave the cluster in a mixed state.
check_progress() { # check_progress OPERATION TARGET
  [ "$(progress phase)" = begun ] || return 0
  if [ "$(progress operation)" = "$1" ] && [ "$(progress target)" = "$2" ]; then return 0; fi
  [ "$(progress operation)" != deploy ] || refuse "$SITE isn't built yet: run deploy.sh, which continues or says what to do first"
  refuse "$(progress operation) ($(progress target)) isn't complete.
  To continue it, run $(progress operation).sh again, with the same fleet file as before.
  If it can't be completed, repair the cluster manually, then run: unlock.sh $(progress operation)"
}

finish() { record "$1" ended "$2"; }

# Lists the VMs on the Hub, one per line, to detect changes. A rebuilt VM has a new ID.
hub_machines() {
  local exists
  exists="$(az group exists --name "$RESOURCE_GROUP" --output tsv)" || return 1
  # az writes "True" to tsv.
  [ "${exists,,}" = true ] || return 0
  az vm list --resource-group "$RESOURCE_GROUP" --query "[].[name, vmId, provisioningState]" --output tsv
}

# A deployment keeps running on the Hub after its script is interrupted. AKS Engine names deployments after the resource group,
# with a numeric suffix.
wait_for_hub() {
  local running
  running="$(az deployment group list --resource-group "$RESOURCE_GROUP" --output tsv \
    --query "[?starts_with(name,'$RESOURCE_GROUP-') && (properties.provisioningState=='Running' || properties.provisioningState=='Accepted')].name")" ||
    fail "can't list the deployments of resource group $RESOURCE_GROUP"
  [ -z "$running" ] || refuse "the Hub is still running the deployment $running. Run this again when it has finished.
  To stop it: az deployment group cancel --resource-group $RESOURCE_GROUP --name $running"
}

# Records the start of an operation. Saves the previous record in case AKS Engine rejects the operation.
begin() { # begin OPERATION TARGET
  check_progress "$1" "$2"
  rm -f "$WORK/progress"
  if ! is_unfinished "$1" && [ -e "$STATE/progress" ]; then cp -p "$STATE/progress" "$WORK/progress"; fi
  record "$1" begun "$2"
}

# Restores the previous progress record after an operation failed without changing anything. Doesn't apply to a retry, because an
# earlier attempt may have made changes, or to a first deployment, because there is no cluster yet.
take_back() {
  [ -e "$WORK/progress" ] || return 1
  cp -p "$WORK/progress" "$STATE/progress"
}

# Runs an AKS Engine operation that changes VMs. If it fails and the VMs are unchanged, it counts as rejected. That check doesn't
# work after an interruption, because the deployment keeps running on the Hub.
operate() { # operate OPERATION TARGET COMMAND ARGUMENTS...
  local operation="$1" target="$2" before after code=0
  shift 2
  check_progress "$operation" "$target"
  before="$(hub_machines)" || fail "can't list the machines of resource group $RESOURCE_GROUP"
  if [ -n "$before" ]; then wait_for_hub; fi
  begin "$operation" "$target"
  run_engine "$@" || code=$?
  if [ "$code" -eq 0 ]; then return 0; fi
  if after="$(hub_machines)" && [ "$after" = "$before" ] && take_back; then
    fail "$ENGINE $1 failed with exit code $code, without changing any machine: $(engine_error)
  Fix the cause. You can run any script."
  fi
  fail "$ENGINE $1 failed with exit code $code: $(engine_error)
  Fix the cause, then run $operation.sh again to continue."
}

# --- Cluster identity ----------------------------------------------------------------------------------------------------

check_rendered_model() {
  local digest
  digest="$(sha256sum < "$here/apimodel.json" | cut -d ' ' -f 1)"
  [ "$digest" = "$MODEL_SHA256" ] ||
    refuse "apimodel.json was changed after it was rendered. Change the fleet file instead, and render again"
}

from_model() { jq -r "$1" "$MODEL"; }

open_cluster() {
  local what=(dnsPrefix location portal "number of control-plane nodes" pools) found=() index
  local expected=("$DNS_PREFIX" "$LOCATION" "$PORTAL_URL" "$CONTROL_PLANE_COUNT" "${POOL_NAMES[*]}")
  open_state
  [ -e "$MODEL" ] || refuse "there is no stored output in $STATE. Run deploy.sh to create it, or copy it from your backup"
  mapfile -t found < <(from_model '.properties.masterProfile.dnsPrefix, .location,
    (.properties.customCloudProfile.portalURL | rtrimstr("/")), .properties.masterProfile.count,
    ([.properties.agentPoolProfiles[].name] | join(" "))')
  for index in "${!what[@]}"; do
    [ "${found[$index]:-}" = "${expected[$index]}" ] ||
      refuse "the stored output belongs to another cluster: its ${what[$index]} is ${found[$index]:-}, but ${expected[$index]} in the fleet file"
  done
}

check_engine() {
  local found
  need "$ENGINE"
  # Depending on the build, the version is printed as 0.85.0, v0.85.0 or release-v0.85.0.
  found="$("$ENGINE" version | sed -n 's/^Version: \(release-\)\{0,1\}v\{0,1\}//p')"
  [ "$found" = "$ENGINE_VERSION" ] ||
    refuse "$ENGINE has version ${found:-unknown}, but the fleet file needs $ENGINE_VERSION: see install-engine.sh"
}

# --- Signing in -------------------------------------------------------------------------------------------------------------

# Secrets come from the environment or from a file (which may be /dev/fd/N), never from an argument of these scripts.
# AKS Engine itself takes a client secret only as an argument: users who can list this machine's processes see it while a
# command runs. Don't let others use the helper VM, or use authentication: client-certificate, which needs only paths.
sign_in() {
  SUBSCRIPTION_ID="${SUBSCRIPTION_ID:-${AZURE_SUBSCRIPTION_ID:-}}"
  CLIENT_ID="${CLIENT_ID:-${AZURE_CLIENT_ID:-}}"
  is_guid "$SUBSCRIPTION_ID" || refuse "set AZURE_SUBSCRIPTION_ID to the ID of the subscription $SUBSCRIPTION"
  is_guid "$CLIENT_ID" || refuse "set AZURE_CLIENT_ID to the application ID of the service principal"
  AUTH=(--azure-env AzureStackCloud --subscription-id "$SUBSCRIPTION_ID" --identity-system "$IDENTITY_SYSTEM"
    --auth-method "$AUTH_METHOD" --client-id "$CLIENT_ID")
  case "$AUTH_METHOD" in
    client_secret)
      client_secret="${AZURE_CLIENT_SECRET:-}"
      if [ -n "${AZURE_CLIENT_SECRET_FILE:-}" ]; then client_secret="$(< "$AZURE_CLIENT_SECRET_FILE")"; fi
      export -n AZURE_CLIENT_SECRET
      [ -n "$client_secret" ] || refuse "set AZURE_CLIENT_SECRET, or AZURE_CLIENT_SECRET_FILE to a file with it"
      AUTH+=(--client-secret "$client_secret")
      ;;
    client_certificate)
      [ -r "${AZURE_CLIENT_CERTIFICATE_PATH:-}" ] || refuse "set AZURE_CLIENT_CERTIFICATE_PATH to the certificate's file"
      [ -r "${AZURE_CLIENT_PRIVATE_KEY_PATH:-}" ] || refuse "set AZURE_CLIENT_PRIVATE_KEY_PATH to the private key's file"
      AUTH+=(--certificate-path "$AZURE_CLIENT_CERTIFICATE_PATH" --private-key-path "$AZURE_CLIENT_PRIVATE_KEY_PATH")
      ;;
  esac
}

# Signs in to the Hub with a temporary az configuration that is deleted on exit.
sign_in_az() {
  local tenant="${AZURE_TENANT_ID:-}"
  local as=(--service-principal --username "$CLIENT_ID" --output none)
  need az
  if [ -z "$tenant" ]; then
    [ "$IDENTITY_SYSTEM" = adfs ] || refuse "set AZURE_TENANT_ID to the directory of the service principal"
    tenant=adfs
  fi
  # az ships its own CA bundle, but a Hub's CA is often only in the system trust store.
  if [ -z "${REQUESTS_CA_BUNDLE:-}" ] && [ -r /etc/ssl/certs/ca-certificates.crt ]; then
    export REQUESTS_CA_BUNDLE=/etc/ssl/certs/ca-certificates.crt
  fi
  az cloud register --name "$CLOUD_NAME" --endpoint-resource-manager "$MANAGEMENT_URL" \
    --suffix-storage-endpoint "$STORAGE_SUFFIX" --suffix-keyvault-dns ".$VAULT_SUFFIX" \
    --endpoint-sql-management https://notsupported --profile "$API_PROFILE" --output none
  az cloud set --name "$CLOUD_NAME" --output none
  if [ "$AUTH_METHOD" = client_secret ]; then
    # @- makes az read the value from standard input, which keeps the secret out of the process list.
    printf '%s' "$client_secret" | az login "${as[@]}" --tenant "$tenant" --password @-
  else
    cat "$AZURE_CLIENT_PRIVATE_KEY_PATH" "$AZURE_CLIENT_CERTIFICATE_PATH" > "$WORK/tmp/login.pem"
    if az login --help | grep -q -e --certificate; then
      az login "${as[@]}" --tenant "$tenant" --certificate "$WORK/tmp/login.pem"
    else
      az login "${as[@]}" --tenant "$tenant" --password "$WORK/tmp/login.pem"
    fi
  fi
  az account set --subscription "$SUBSCRIPTION_ID" --output none
}

# --- AKS Engine ---------------------------------------------------------------------------------------------------------------

# Each AKS Engine release requires a specific base image, which the Hub's operator must add to the marketplace.
check_base_image() {
  local found
  if [ -z "$BASE_IMAGE_VERSION" ]; then
    say "$ENGINE $ENGINE_VERSION is newer than holdfast, which doesn't know its base image: skipping the image check"
    return 0
  fi
  found="$(az vm image list --location "$LOCATION" --publisher microsoft-aks --offer aks --all \
    --query "[?version=='$BASE_IMAGE_VERSION'] | length(@)" --output tsv)"
  [ "${found:-0}" -gt 0 ] ||
    refuse "the Hub's marketplace doesn't have $BASE_IMAGE_NAME $BASE_IMAGE_VERSION. Ask the Hub's operator to download it"
}

remind_of_quotas() {
  say "the subscription needs a quota of $VMS_NEEDED VMs and $CORES_NEEDED cores, including one VM for replacing nodes"
}

checkpoint() {
  local digest
  [ -e "$MODEL" ] || return 0
  digest="$(output_digest 2> /dev/null)" || return 0
  # Store the output only if it hasn't changed since the last poll. Otherwise it may be partly written.
  if [ "$digest" = "$seen_digest" ] && [ "$digest" != "$sealed_digest" ]; then
    seal || say "warning: could not store a checkpoint of the output"
  fi
  seen_digest="$digest"
}

# Extracts AKS Engine's error message, without the usage text that follows it.
engine_error() { sed -n '/^Error: /{s///p;q;}' "$WORK/tmp/engine.log"; }

# Runs AKS Engine in the background, so that signals are handled immediately. Stores the output as soon as it appears, so that the
# cluster's keys survive a crash.
run_engine() { # run_engine COMMAND ARGUMENTS...
  local code=0 listener
  seen_digest=""
  say "$ENGINE $1"
  # Keep the engine's log until the script exits. rotate-certs.sh reads it to find the last step.
  rm -f "$WORK/tmp/said"
  mkfifo "$WORK/tmp/said"
  (trap '' INT TERM HUP && exec tee "$WORK/tmp/engine.log" < "$WORK/tmp/said" >&2 9>&-) &
  listener=$!
  (cd "$WORK" && exec "$ENGINE" "$@" 2> "$WORK/tmp/said") &
  engine_pid=$!
  while kill -0 "$engine_pid" 2> /dev/null; do
    checkpoint
    sleep "$CHECKPOINT_SECONDS" 9>&- &
    wait "$!" || true
  done
  wait "$engine_pid" || code=$?
  engine_pid=""
  wait "$listener" || true
  return "$code"
}
