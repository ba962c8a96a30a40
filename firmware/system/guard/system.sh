# What of the system is ours: a user, folders, links of units and of the program.
# shellcheck shell=sh disable=SC2154 # Variables of `slots`.

MEMBER_UNITS='roost-robot.service roost-pad.service roost-monitor.service'
# These belong to the guard, and so to the release that proved itself last.
GUARD_UNITS='roost-trial.service roost-rollback.service roost-update.path roost-update.service'
WIFI_UNIT=roost-wifi.service
# Who may open serial ports, pins and buses, as far as a system has such groups.
DEVICE_GROUPS='dialout gpio i2c spi'
GUARD=$OPT/guard
GUARDS=$OPT/guards
# shellcheck disable=SC2153 # Of `slots`.
WANTS=$UNITS/multi-user.target.wants

run_bootstrap() {
  if ! has_systemd && [ ! -d "$ROOT/etc/systemd/system" ]; then
    die "Roost requires systemd, but the init system is $(init); install Raspberry Pi OS or Debian"
  fi
  lock
  make_places
  say "this board is ready for roost flash"
}

# All that a release needs around it. Changes nothing where that is so already.
make_places() {
  make_user
  mkdir -p "$RELEASES" "$DEPLOYMENTS" "$GUARDS" "$UNITS" "$WANTS" "$STATE" "$ROOT/usr/bin"
  if [ "$(id -u)" = 0 ]; then
    chmod 700 "$STATE"
    ! id "$MEMBER_USER" >/dev/null 2>&1 || chown "$MEMBER_USER:" "$STATE"
  fi
  [ -x "$GUARD/slots" ] || take_guard "$(dirname "$(readlink -f "$0")")"
  link_own "$ROOT/etc/roost" /opt/roost/current/etc
  link_own "$ROOT/usr/bin/roost" /opt/roost/current/release/bin/roost
  for unit in $MEMBER_UNITS; do link_own "$UNITS/$unit" "/opt/roost/current/release/systemd/$unit"; done
  for unit in $GUARD_UNITS; do link_own "$UNITS/$unit" "/opt/roost/guard/$unit"; done
  for unit in roost-trial.service roost-update.path; do link_own "$WANTS/$unit" "../$unit"; done
  restore_access
  setup_wifi
  settle
}

make_user() {
  [ -z "$ROOT" ] && [ "$(id -u)" = 0 ] || return 0
  id "$MEMBER_USER" >/dev/null 2>&1 ||
    useradd --system --user-group --no-create-home --home-dir /var/lib/roost --shell /usr/sbin/nologin \
      --comment 'Roost firmware' "$MEMBER_USER"
  for group in $DEVICE_GROUPS; do
    ! getent group "$group" >/dev/null || id -nG "$MEMBER_USER" | grep -qw "$group" || usermod -aG "$group" "$MEMBER_USER"
  done
}

# A link, unless something that isn't ours is there already.
link_own() {
  [ "$(readlink "$1" 2>/dev/null)" != "$2" ] || return 0
  if [ -e "$1" ] && [ ! -L "$1" ]; then die "$1 already exists and was not created by Roost; move it and try again"; fi
  point "$1" "$2"
}

# The guard of a release becomes the one in use, all of it at once.
take_guard() {
  name=$(cat "$1"/* | sha256sum | cut -c 1-12)
  [ "$(readlink "$GUARD" 2>/dev/null)" != "guards/$name" ] || return 0
  mkdir -p "$GUARDS"
  rm -rf "$GUARDS/.new"
  cp -R "$1" "$GUARDS/.new"
  chmod -R u=rwX,go=rX "$GUARDS/.new"
  chmod 755 "$GUARDS/.new/slots"
  rm -rf "${GUARDS:?}/$name"
  mv -T "$GUARDS/.new" "$GUARDS/$name"
  settle
  point "$GUARD" "guards/$name"
  for folder in "$GUARDS"/*; do [ "${folder##*/}" = "$name" ] || rm -rf "$folder"; done
}

# Runs the Wi-Fi service if the board has NetworkManager, and removes it if the guard in use is too old to have it.
# A failure to start or stop it must not fail an update.
setup_wifi() {
  if [ ! -f "$GUARD/$WIFI_UNIT" ] || [ ! -x "$ROOT/usr/bin/nmcli" ]; then
    remove_wifi
    return
  fi
  # The owner may have masked or replaced the unit.
  [ -e "$UNITS/$WIFI_UNIT" ] || point "$UNITS/$WIFI_UNIT" "/opt/roost/guard/$WIFI_UNIT"
  link_own "$WANTS/$WIFI_UNIT" "../$WIFI_UNIT"
  ! has_systemd || systemctl_ start --no-block "$WIFI_UNIT" || true
}

remove_wifi() {
  unlink_own "$WANTS/$WIFI_UNIT"
  [ "$(readlink "$UNITS/$WIFI_UNIT")" = "/opt/roost/guard/$WIFI_UNIT" ] || return 0
  ! has_systemd || systemctl_ stop "$WIFI_UNIT" || true
  rm -f "$UNITS/$WIFI_UNIT"
}

# Which of the units a board starts depends on whom it runs.
start_units_at_boot() {
  env=$CURRENT/etc/member.env
  [ ! -f "$TRIAL" ] || [ "$(get state "$TRIAL")" = back ] || env=$DEPLOYMENTS/$(get deployment "$TRIAL")/etc/member.env
  wanted=" $(units_of "$env") "
  for unit in $MEMBER_UNITS; do
    case $wanted in
      *" $unit "*) link_own "$WANTS/$unit" "../$unit" ;;
      *) rm -f "$WANTS/$unit" ;;
    esac
  done
}

units_of() {
  [ -f "$1" ] || return 0
  printf '%s' "roost-$(get ROOST_ROLE "$1").service"
  if [ "$(get ROOST_MONITOR "$1")" = yes ]; then printf ' roost-monitor.service'; fi
}

member_unit() {
  role=$(get ROOST_ROLE "$CURRENT/etc/member.env")
  [ -n "$role" ] && echo "roost-$role.service"
}

# A robot leaves its pad first, except in stop_for.
stop_members() {
  # shellcheck disable=SC2086 # Several units.
  systemctl_ stop $MEMBER_UNITS || true
  rm -f "$UPDATING" "$REPLACING"
}

# Those of the current deployment; doesn't wait until they are ready.
start_members() {
  systemctl_ daemon-reload
  units=$(units_of "$CURRENT/etc/member.env")
  [ -n "$units" ] || return 0
  # shellcheck disable=SC2086 # One or two units.
  systemctl_ reset-failed $units 2>/dev/null || true
  # An update may come before the next boot.
  # shellcheck disable=SC2086
  systemctl_ start --no-block roost-update.path $units
}

run_remove() {
  lock 300
  if has_systemd; then
    # shellcheck disable=SC2086 # Several units.
    systemctl_ stop roost-update.path roost-trial.service $MEMBER_UNITS || true
  fi
  rm -f "$TRIAL"
  for unit in $MEMBER_UNITS $GUARD_UNITS; do unlink_own "$UNITS/$unit"; unlink_own "$WANTS/$unit"; done
  remove_wifi
  unlink_access
  unlink_own "$ROOT/etc/roost"
  unlink_own "$ROOT/usr/bin/roost"
  ! has_systemd || systemctl_ daemon-reload
  say 'the Roost services are stopped and disabled; releases, configuration and state are kept in /opt/roost and /var/lib/roost'
}

unlink_own() {
  [ ! -L "$1" ] || rm -f "$1"
}

run_purge() {
  run_remove
  rm -rf "$OPT" "$STATE" "$ROOT/var/lib/roost-data" "$RUN" "$PROGRESS"
  [ -z "$ROOT" ] && [ "$(id -u)" = 0 ] || return 0
  ! id "$MEMBER_USER" >/dev/null 2>&1 || userdel "$MEMBER_USER"
}
