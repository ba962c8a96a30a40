#!/bin/sh
# Checks the Wi-Fi once, for roost-wifi.service (docs/reference/services.md).
#
# After one failed handshake, NetworkManager assumes that the password is wrong and stops trying, whatever its retry
# settings are. Only an explicit activation clears that. This script edits no profile, and activates one only on an idle
# adapter, so it cannot drop a working link.

set -u
LC_ALL=C
export LC_ALL

ROOT=${ROOST_ROOT:-}
SETTINGS=$ROOT/etc/default/roost-wifi
# Every release leaves this line in the network-config of a Trixie card. Keep it equal to MARK in tools/flash/sd/card-request.ts.
CARD_MARK='# Written by roost flash --sd'
# NetworkManager's NMDeviceState and NMDeviceStateReason.
STATE_DISCONNECTED=30
REASON_USER_REQUESTED=39

# Field $2 of the profile with the UUID $1.
profile_field() {
  nmcli -g "$2" connection show uuid "$1"
}

# Field $2 of adapter $1, without the description that follows a number.
adapter_field() {
  nmcli -g "$2" device show "$1" | cut -d ' ' -f 1
}

# Whether the profile named $1 is one that Roost may touch.
is_covered() {
  case $scope:$1 in
    all:* | roost:roost-wifi) return 0 ;;
    roost:netplan-wlan0-*) grep -qs "^$CARD_MARK" "$ROOT/boot/firmware/network-config" ;;
    *) return 1 ;;
  esac
}

# An adapter that the owner has disconnected is not idle.
is_idle() {
  [ "$(adapter_field "$1" GENERAL.REASON)" != "$REASON_USER_REQUESTED" ] &&
    [ "$(adapter_field "$1" GENERAL.STATE)" = "$STATE_DISCONNECTED" ]
}

# Activates the inactive profile with the UUID $1 and the name $2.
reconnect() {
  # A hotspot always activates, and would then keep the adapter off the network.
  case $(profile_field "$1" 802-11-wireless.mode) in '' | infrastructure) ;; *) return ;; esac
  bound=$(profile_field "$1" connection.interface-name)
  for adapter in $(nmcli -g TYPE,DEVICE device status | sed -n 's/^wifi://p'); do
    [ "${bound:-$adapter}" = "$adapter" ] || continue
    # NetworkManager may have connected this profile elsewhere during an earlier attempt.
    [ -z "$(profile_field "$1" GENERAL.DEVICES)" ] || return
    is_idle "$adapter" || continue
    if error=$(nmcli connection up uuid "$1" ifname "$adapter" 2>&1); then
      printf 'reconnected %s to %s\n' "$adapter" "$2"
      disable_power_saving "$1" "$adapter"
      return
    fi
    printf '<4>cannot connect %s to %s: %s\n' "$adapter" "$2" "$(printf '%s\n' "$error" | sed -n 's/^Error: //p')"
  done
}

# A sleeping adapter misses mDNS queries. NetworkManager would apply its own setting only by reconnecting.
disable_power_saving() {
  [ "$(iw dev "$2" get power_save 2>/dev/null)" = 'Power save: on' ] || return
  [ "$(profile_field "$1" 802-11-wireless.powersave)" != enable ] || return
  iw dev "$2" set power_save off && echo "turned off power saving on $2"
}

scope=$(sed -n 's/^ *ROOST_WIFI *=//p' "$SETTINGS" 2>/dev/null | tail -n 1 | tr -d "\"' \r")
case ${scope:=all} in
  off) exit 0 ;;
  roost | all) ;;
  *)
    echo "<4>$SETTINGS: ROOST_WIFI must be roost, all or off; using roost"
    scope=roost
    ;;
esac

# The name is last because it may contain colons.
nmcli --escape no -g TYPE,UUID,AUTOCONNECT,DEVICE,NAME connection show 2>/dev/null |
  while IFS=: read -r type uuid autoconnect device name; do
    if [ "$type" != 802-11-wireless ] || ! is_covered "$name"; then continue; fi
    if [ -n "$device" ]; then
      disable_power_saving "$uuid" "$device"
    elif [ "$autoconnect" = yes ]; then
      reconnect "$uuid" "$name"
    fi </dev/null
  done
exit 0
