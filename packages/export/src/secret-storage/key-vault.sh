# shellcheck shell=bash disable=SC2154
VAULT=''
need az

# First run az login, with an identity that can get secrets (and set them, for scripts that store some).
fetch() { # fetch REFERENCE FILE
  rm -f "$2"
  az keyvault secret download --vault-name "$VAULT" --name "$1" --file "$2" --encoding utf-8 --output none
}

put() { # put REFERENCE FILE
  az keyvault secret set --vault-name "$VAULT" --name "$1" --file "$2" --encoding utf-8 --output none
}

present() { # present REFERENCE
  if [ ! -e "$work/names" ]; then
    az keyvault secret list --vault-name "$VAULT" --query '[].name' --output tsv > "$work/names" || refuse "can't list the secrets in $VAULT"
  fi
  grep -qixF -e "$1" "$work/names"
}
