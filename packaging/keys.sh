# shellcheck shell=bash
# Sourced by the scripts that write a directory for a web server.
: "${root:?}"

check_key_outside() { # directory
  local served keys
  served=$(realpath -m -- "$1")
  for keys in "$root/.build" "${GNUPGHOME:-${HOME:-/nonexistent}/.gnupg}" ${RELEASE_KEY:+"$RELEASE_KEY"}; do
    [[ $(realpath -m -- "$keys")/ != "${served%/}"/* ]] ||
      { say "serving $1 would publish the private keys in $keys; choose another directory"; exit 2; }
  done
}
