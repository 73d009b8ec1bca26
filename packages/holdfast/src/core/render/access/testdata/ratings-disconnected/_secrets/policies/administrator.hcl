# Administrators, who store values. The pipeline can't change passwords.
path "secret/data/holdfast/ratings-enclave/*" {
  capabilities = ["create","read","update","patch","delete"]
}

path "secret/metadata/holdfast/ratings-enclave/*" {
  capabilities = ["read","list","delete"]
}
