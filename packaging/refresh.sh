#!/bin/sh
# Downloads one file and puts it to use (docs/operate/refresh.md):  refresh.sh NAME CURL_CONFIG [OPTION]...
# A NAME that ends with .mmdb is a GeoIP database in the current directory. The endings .sigma, .kev and .epss stand for the Sigma rules,
# the KEV catalog and the EPSS scores of MASSIF_DOMAIN. Any other NAME is one of its indicator lists. An OPTION is for the import.
# MAX_SHRINK is the percentage by which a list, the rules or a database may shrink. The URL and credentials are only in CURL_CONFIG.
set -eu
[ $# -ge 2 ] || { echo "usage: refresh.sh NAME CURL_CONFIG [OPTION]..." >&2; exit 2; }
name=$1 config=$2 shrink=${MAX_SHRINK:-50}
shift 2

fail() { echo "$name was not refreshed: $*" >&2; exit 1; }
command -v curl >/dev/null || fail "curl is not installed"

# Beside the database, so that it can be renamed. With a fixed name, killed runs leave at most one behind.
work=.$name.part
rm -rf "$work"
mkdir -m 700 "$work"
trap 'rm -rf "$work"' EXIT
file=$work/$name

# Runs a program whose files can have at most 1 GiB.
limited() (ulimit -f 2097152 && exec "$@")

status=$(limited curl --disable --globoff --silent --show-error --fail --location --proto-redir =https --max-time 900 --retry 3 \
  --config "$config" --output "$file" --dump-header "$work/headers" --write-out '%{http_code}') || fail "the download failed"
[ "$status" = 200 ] || fail "the server did not send one complete file"
[ -s "$file" ] || fail "the download is empty"

if [ "${name%.sigma}" != "$name" ]; then
  # With this extension, massif accepts only a complete ZIP or tar.gz archive.
  mv "$file" "$file.zip"
  massif rules add sigma "$file.zip" --source "$name" --max-shrink "$shrink" --yes "$@" || fail "massif rules add sigma failed"
  exit
fi

case $(od -An -tx1 -N4 "$file" | tr -d ' '):$name in
  1f8b* | 504b0304*) # gzip also reads a ZIP archive with one file.
    limited gzip -dc <"$file" >"$file.next" || fail "the archive is damaged, too large, or has several files"
    mv "$file.next" "$file" ;;
  *.mmdb) ;;
  *) # If the last response only ends with its connection, curl cannot notice a cut.
    tac "$work/headers" | sed '/^HTTP\//q' | grep -qiE '^(content-length:|transfer-encoding:|HTTP/[23])' ||
      [ -z "$(tail -c 1 "$file" | tr -d ']}')" ] || fail "the download ends within a line" ;;
esac

case $name in
  *.kev | *.epss)
    massif scan import "--${name##*.}" "$file" --incremental "$@" || fail "massif scan import failed"
    exit ;;
esac

if [ "${name%.mmdb}" = "$name" ]; then
  massif intel add "$name" "$file" --max-shrink "$shrink" "$@" || fail "massif intel add failed"
  exit
fi

if [ "$(head -c 262 "$file" | tail -c 5 | tr -d '\000')" = ustar ]; then
  [ "$(tar -tf "$file" | grep -c '\.mmdb$')" = 1 ] || fail "the archive does not have exactly one .mmdb file"
  limited tar -xOf "$file" --wildcards '*.mmdb' >"$file.next" || fail "the archive is damaged"
  mv "$file.next" "$file"
fi
massif check-config "$file" >/dev/null || fail "the download is not a usable database"
if [ -f "$name" ]; then
  [ "$(sha256sum <"$file")" != "$(sha256sum <"$name")" ] || { echo "$name is unchanged."; exit; }
  [ $((100 * $(wc -c <"$file"))) -ge $(((100 - shrink) * $(wc -c <"$name"))) ] || fail "it would shrink by more than $shrink%"
fi
chmod 644 "$file"
sync "$file"
mv "$file" "$name"
echo "$name was replaced."
