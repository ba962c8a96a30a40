# Releases come in: from a tar, or from a folder of this machine.
#
# A release is put together under another name. Files that are here already are linked, all are compared with its
# list, whose hash is its name, and only when they are on the disk does it get its name.
# shellcheck shell=sh disable=SC2154 # Variables of `slots`.

INCOMING=$RELEASES/.incoming
# What came of a release before the connection broke: the next attempt takes its files from there.
PARTIAL=$RELEASES/.partial

run_receive() {
  id=${1:-}
  is_release_id "$id" || misused "invalid release ID '$(plain "$id")'"
  lock
  no_trial
  if is_whole "$RELEASES/$id" "$id"; then
    cat >/dev/null
    note "release $id is already installed"
    return
  fi
  clear_incoming
  if ! tar -x -f - -C "$INCOMING" --no-same-owner --no-same-permissions --delay-directory-restore >&2; then
    explain_half
  fi
  finish_release "$id"
}

run_adopt() {
  from=${1:-}
  [ -f "$from/SHA256SUMS" ] || misused "'$(plain "$from")' is not a release directory"
  id=$(get_version "$from")-$(sha256sum <"$from/SHA256SUMS" | cut -c 1-12)
  is_release_id "$id" || die "$from/manifest.json does not contain a valid version"
  make_places
  lock
  no_trial
  if ! is_whole "$RELEASES/$id" "$id"; then
    clear_incoming
    cp -al "$from/." "$INCOMING/" 2>/dev/null || cp -a "$from/." "$INCOMING/" || explain_half
    finish_release "$id"
  fi
  now=$(number_of "$CURRENT")
  if [ -z "$now" ]; then
    note "release $id is installed; run roost flash to configure this board"
    return
  fi
  start_units_at_boot
  if [ "$(release_of "$now")" = "$id" ]; then
    ! has_systemd || start_members
    note "release $id is already running"
    return
  fi
  unlock
  number=$(run_deploy "$id" --keep-etc)
  run_try "$number"
}

clear_incoming() {
  mkdir -p "$RELEASES"
  if [ -d "$INCOMING" ]; then
    rm -rf "$PARTIAL"
    mv -T "$INCOMING" "$PARTIAL"
  fi
  rm -rf "$RELEASES"/.damaged.*
  mkdir "$INCOMING"
}

# What has come is kept for the next attempt; but not on a full disk.
explain_half() {
  if [ "$(free_kib)" -lt 2048 ]; then
    rm -rf "$INCOMING" "$PARTIAL"
    die "the disk is full, so nothing was deployed; free some space (sudo apt-get clean, sudo journalctl --vacuum-size=50M) and flash the board again"
  fi
  die 'the transfer of the release was incomplete, so nothing was deployed; flash the board again to resume it'
}

refuse_release() {
  rm -rf "$INCOMING"
  die "$*. Nothing was deployed"
}

# INCOMING has the list and what was sent. Then it is the release.
finish_release() {
  id=$1
  strange=$(find "$INCOMING" ! -type f ! -type d -printf '%P ' | head -c 300)
  [ -z "$strange" ] || refuse_release "the release must not contain links or device files: $(plain "${strange% }")"
  [ -f "$INCOMING/SHA256SUMS" ] || explain_half
  is_list "$INCOMING/SHA256SUMS" || refuse_release 'SHA256SUMS is not a valid checksum list'
  is_named "$INCOMING" "$id" ||
    refuse_release "SHA256SUMS does not match release $id: it was modified in transit, or belongs to another release"
  link_missing
  others=$(cd "$INCOMING" && find . -type f ! -path ./SHA256SUMS -printf '%P\n' | sort |
    comm -23 - "$RELEASES/.listed" | head -n 3 | tr '\n' ' ')
  [ -z "$others" ] || refuse_release "the release contains files that are not listed in SHA256SUMS: $(plain "${others% }")"
  missing=$(cd "$INCOMING" && find . -type f -printf '%P\n' | sort | comm -13 - "$RELEASES/.listed" | head -n 3 | tr '\n' ' ')
  [ -z "$missing" ] || explain_half
  damaged=$(cd "$INCOMING" && sha256sum --strict --quiet -c SHA256SUMS 2>/dev/null | head -n 3 | tr '\n' ' ') || true
  [ -z "$damaged" ] || refuse_release "the release is corrupted: $(plain "${damaged% }")"
  check_arch "$INCOMING"
  set_modes "$INCOMING"
  settle
  in_place "$id"
  rm -rf "$PARTIAL" "$RELEASES/.listed" "$RELEASES/.here"
  settle
  note "release $id received and verified"
}

# Lines "<sha256>  <path>", in order of their paths, without one that leads elsewhere.
is_list() {
  ! grep -Evq '^[0-9a-f]{64}  [A-Za-z0-9._+@-]+(/[A-Za-z0-9._+@-]+)*$' "$1" &&
    ! cut -c 67- "$1" | grep -Eq '(^|/)\.\.?(/|$)' &&
    cut -c 67- "$1" | sort -c -u 2>/dev/null &&
    [ -s "$1" ]
}

is_named() {
  [ "$(sha256sum <"$1/SHA256SUMS" | cut -c 1-12)" = "${2##*-}" ]
}

is_whole() {
  [ -f "$1/SHA256SUMS" ] && is_list "$1/SHA256SUMS" && is_named "$1" "$2" &&
    (cd "$1" && sha256sum --strict --status -c SHA256SUMS 2>/dev/null)
}

# Leaves the paths of the list in .listed.
link_missing() {
  cut -c 67- "$INCOMING/SHA256SUMS" >"$RELEASES/.listed"
  sums_of "$RELEASES"/* "$PARTIAL" >"$RELEASES/.here"
  awk -v there="$INCOMING" '
    NR == FNR { at[substr($0, 1, 64)] = substr($0, 67); next }
    { path = substr($0, 67); if (substr($0, 1, 64) in at) print at[substr($0, 1, 64)] "\n" there "/" path }
  ' "$RELEASES/.here" "$INCOMING/SHA256SUMS" | while read -r from && read -r to; do
    [ -e "$to" ] && continue
    mkdir -p "$(dirname "$to")"
    ln "$from" "$to"
  done
}

get_version() {
  sed -n 's/.*"version": *"\([^"]*\)".*/\1/p' "$1/manifest.json" 2>/dev/null | head -n 1
}

check_arch() {
  built=$(sed -n 's/.*"arch": *"\([^"]*\)".*/\1/p' "$1/manifest.json" 2>/dev/null | head -n 1)
  [ "$built" = "$(architecture)" ] ||
    refuse_release "this release is built for $(plain "${built:-an unknown architecture}"), but this board is $(architecture)"
  version=$(get_version "$1")
  [ "${id%-*}" = "$version" ] || refuse_release "version $(plain "$version") in manifest.json does not match release $id"
}

set_modes() {
  find "$1" -type d -exec chmod 755 {} +
  find "$1" -type f -exec chmod 644 {} +
  chmod 755 "$1"/bin/* "$1/guard/slots"
  [ "$(id -u)" != 0 ] || chown -R 0:0 "$1"
}

# One that is here, and damaged, may be the one that runs: it is mended file by file.
in_place() {
  if [ ! -d "$RELEASES/$1" ]; then
    mv -T "$INCOMING" "$RELEASES/$1"
    return
  fi
  while read -r path; do
    mkdir -p "$(dirname "$RELEASES/$1/$path")"
    # Not onto the same file by another name.
    [ "$(stat -c %i "$INCOMING/$path")" = "$(stat -c %i "$RELEASES/$1/$path" 2>/dev/null)" ] || mv -f "$INCOMING/$path" "$RELEASES/$1/$path"
  done <"$RELEASES/.listed"
  mv -f "$INCOMING/SHA256SUMS" "$RELEASES/$1/SHA256SUMS"
  rm -rf "$INCOMING"
}
