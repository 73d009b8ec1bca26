# Lets administrators manage all values, including passwords, which the pipeline can't change.
path "secret/data/holdfast/ratings-enclave/*" {
  capabilities = ["create","read","update","patch","delete"]
}

path "secret/metadata/holdfast/ratings-enclave/*" {
  capabilities = ["read","list","delete"]
}
