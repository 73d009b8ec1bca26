# shellcheck shell=bash disable=SC2154
API_PROFILE=''
MANAGEMENT_URL=''
STORAGE_SUFFIX=''
VAULT_SUFFIX=''
IDENTITY=''
AUTHENTICATION=''
SUBSCRIPTION=''
need az
caller_config="${AZURE_CONFIG_DIR:-$HOME/.azure}"
as_caller() { AZURE_CONFIG_DIR="$caller_config" "$@"; }
export AZURE_CONFIG_DIR="$work/az" WORK="$work"

az cloud register --name "$SITE" --profile "$API_PROFILE" --endpoint-resource-manager "$MANAGEMENT_URL" \
  --suffix-storage-endpoint "$STORAGE_SUFFIX" --suffix-keyvault-dns ".$VAULT_SUFFIX" --output none
az cloud set --name "$SITE" --output none
if [ "$IDENTITY" = adfs ]; then tenant="${AZURE_TENANT_ID:-adfs}"; else tenant="$AZURE_TENANT_ID"; fi
if [ "$AUTHENTICATION" = client-secret ]; then
  # Use standard input, because arguments are visible to all users of the machine.
  printf '%s' "$AZURE_CLIENT_SECRET" | az login --service-principal --username "$AZURE_CLIENT_ID" --tenant "$tenant" --password @- --output none
  unset AZURE_CLIENT_SECRET
else
  printf '%s\n' "$HUB_CLIENT_PRIVATE_KEY" "$HUB_CLIENT_CERTIFICATE" > "$work/login.pem"
  unset HUB_CLIENT_PRIVATE_KEY
  az login --service-principal --username "$AZURE_CLIENT_ID" --tenant "$tenant" --certificate "$work/login.pem" --output none
fi
az account set --subscription "${AZURE_SUBSCRIPTION_ID:-$SUBSCRIPTION}" --output none
# shellcheck disable=SC2034 # Only some templates need it.
SUBSCRIPTION_ID="$(az account show --query id --output tsv)"
