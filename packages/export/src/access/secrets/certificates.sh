# shellcheck shell=bash disable=SC2154
wanted=()
certificate() { present "$1" || wanted+=("$@"); } # certificate CERTIFICATE KEY NAMES

# Signs missing certificates. The authority's key exists only in memory while this script runs, so it can't sign others later.
sign() { # sign AUTHORITY...: each argument is a location for the CA certificate
  local reference index
  [ "${#wanted[@]}" -gt 0 ] || return 0
  local key=(-newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -nodes)
  openssl req -x509 "${key[@]}" -days 1825 -subj "/CN=databases $(date -u +%FT%TZ)" \
    -keyout "$work/ca.key" -out "$work/ca.crt" 2> "$work/stderr" || refuse "openssl: $(< "$work/stderr")"
  # All clients must trust the authority before a server uses its certificate.
  for reference in "$@"; do
    : > "$work/known"
    if present "$reference"; then fetch "$reference" "$work/known"; fi
    cat "$work/known" "$work/ca.crt" > "$work/value"
    put "$reference" "$work/value"
  done
  for ((index = 0; index < ${#wanted[@]}; index += 3)); do
    printf 'subjectAltName=%s\nextendedKeyUsage=serverAuth\n' "${wanted[index + 2]}" > "$work/extensions"
    openssl req "${key[@]}" -subj "/CN=database" -keyout "$work/tls.key" -out "$work/request" 2> "$work/stderr"
    openssl x509 -req -in "$work/request" -CA "$work/ca.crt" -CAkey "$work/ca.key" -days 1825 \
      -set_serial "0x$(openssl rand -hex 16)" -extfile "$work/extensions" -out "$work/tls.crt" 2> "$work/stderr"
    # Store the certificate last: if it exists, later runs assume that the key does too.
    put "${wanted[index + 1]}" "$work/tls.key"
    put "${wanted[index]}" "$work/tls.crt"
    say "created ${wanted[index]}"
  done
}
