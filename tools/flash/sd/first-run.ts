/**
 * First-boot setup for Bookworm. `systemd.run` on the kernel command line runs a script instead of
 * one normal boot, then reboots. Raspberry Pi Imager did the same with firstrun.sh.
 *
 * The script sets the hostname, user and Wi-Fi, arms first-boot.sh for the next boot, and removes
 * itself from the command line. That last step runs even after failures, because the board would
 * otherwise be stuck in a boot loop. The line is overwritten in place and padded with spaces,
 * because a write within one sector is atomic.
 */

import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { shellWord } from '../../../firmware/index.ts';
import {
  BOARD_MOUNT,
  type CardRequest,
  MARK,
  PAYLOAD_FOLDER,
  REPORT_NAME,
  SCRIPT_NAME,
  textFile,
  type Writer,
  wifiFile,
} from './card-request.ts';
import { WIPE } from './first-boot.ts';
import type { Wifi } from './settings.ts';
import { withoutTokens, withRegion } from './system-setup.ts';

const RUN_NAME = 'firstrun.sh';
const KEYFILE_NAME = 'wifi.nmconnection';
const OURS = [
  `systemd.run=${BOARD_MOUNT}/${PAYLOAD_FOLDER}/${RUN_NAME}`,
  'systemd.run_success_action=reboot',
  'systemd.run_failure_action=reboot',
  'systemd.unit=kernel-command-line.target',
];
const ANY_RUN = /^systemd\.(run|run_success_action|run_failure_action|unit)=/;

export const firstRun: Writer = {
  files({ cmdline }, request) {
    const { wifi } = request.settings;
    const base = withoutTokens(cmdline, ANY_RUN);
    const line = [wifi === null ? base : withRegion(base, wifi.country), ...OURS].join(' ');
    return [
      ...(wifi === null
        ? []
        : [wifiFile(`${PAYLOAD_FOLDER}/${KEYFILE_NAME}`, keyfileText(wifi), wifi)]),
      textFile(
        `${PAYLOAD_FOLDER}/${RUN_NAME}`,
        firstRunScript(request),
        'hostname, user and SSH key',
      ),
      textFile('cmdline.txt', `${line}\n`, 'runs the setup script on the next boot'),
    ];
  },
  foreign({ folder, cmdline }) {
    const files = ['firstrun.sh', 'custom.toml', 'userconf.txt', 'userconf'];
    const found = files.filter((name) => existsSync(join(folder, name)));
    const run = cmdline.split(/\s+/).find((word) => word.startsWith('systemd.run='));
    return run === undefined || run === OURS[0] ? found : [...found, 'cmdline.txt'];
  },
};

/**
 * A NetworkManager keyfile, which is ignored unless only root can read it. `powersave=2` turns power
 * saving off. The guard's wifi.sh recognizes the connection by its id.
 */
export function keyfileText({ ssid, key }: Wifi): string {
  const security = key === null ? '' : `\n[wifi-security]\nkey-mgmt=wpa-psk\npsk=${key}\n`;
  return `# ${MARK}
[connection]
id=roost-wifi
type=wifi
autoconnect=true

[wifi]
mode=infrastructure
powersave=2
ssid=${keyfileBytes(ssid)}
${security}
[ipv4]
method=auto

[ipv6]
method=auto
addr-gen-mode=default
`;
}

/** Encodes text as a keyfile byte list. Keyfiles also accept plain text, but not every string. */
function keyfileBytes(text: string): string {
  return [...Buffer.from(text)].map((byte) => `${byte};`).join('');
}

export function firstRunScript({ id, settings }: CardRequest): string {
  return `#!/bin/sh
# ${MARK} for ${id}: sets the hostname, user and Wi-Fi network on the first boot.

set -u
umask 022
ROOT=\${ROOST_ROOT:-}
BOOT=$ROOT${BOARD_MOUNT}
HERE=$BOOT/${PAYLOAD_FOLDER}
NEW_HOST=${shellWord(settings.host)}
NEW_USER=${shellWord(settings.user)}

say() {
  printf 'roost: %s\\n' "$*"
  printf '%s %s\\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$*" >>"$BOOT/${REPORT_NAME}" || true
}

${WIPE}
set_host() {
  if [ -x "$ROOT/usr/lib/raspberrypi-sys-mods/imager_custom" ]; then
    "$ROOT/usr/lib/raspberrypi-sys-mods/imager_custom" set_hostname "$NEW_HOST" || return 1
  fi
  echo "$NEW_HOST" >"$ROOT/etc/hostname"
  if grep -q '^127[.]0[.]1[.]1' "$ROOT/etc/hosts"; then
    sed -i "s/^127[.]0[.]1[.]1.*/127.0.1.1 $NEW_HOST/" "$ROOT/etc/hosts"
  else
    echo "127.0.1.1 $NEW_HOST" >>"$ROOT/etc/hosts"
  fi
}

# Renames the image's default user, or creates the user on a card that has booted before. userconf also disables the
# console prompt for a new user, which would let anyone with a keyboard take over the board.
set_user() {
  id=$(id -u "$NEW_USER" 2>/dev/null)
  if [ -x "$ROOT/usr/lib/userconf-pi/userconf" ] && getent passwd 1000 >/dev/null && [ "\${id:-1000}" = 1000 ]; then
    "$ROOT/usr/lib/userconf-pi/userconf" "$NEW_USER" '' || return 1
  elif [ -z "$id" ]; then
    useradd -m -s /bin/bash "$NEW_USER" || return 1
  fi
  getent passwd "$NEW_USER" >/dev/null || return 1
  for group in adm dialout sudo video plugdev gpio i2c spi netdev; do
    if getent group "$group" >/dev/null; then usermod -a -G "$group" "$NEW_USER" || return 1; fi
  done
  passwd -l "$NEW_USER" >/dev/null || return 1
  mkdir -p "$ROOT/etc/sudoers.d" || return 1
  echo "$NEW_USER ALL=(ALL) NOPASSWD: ALL" >"$ROOT/etc/sudoers.d/010_roost-admin" || return 1
  chmod 0440 "$ROOT/etc/sudoers.d/010_roost-admin"
}

set_ssh() {
  home=$(getent passwd "$NEW_USER" | cut -d: -f6)
  [ -n "$home" ] || return 1
  folder=$ROOT$home/.ssh
  install -d -m 700 "$folder" || return 1
  touch "$folder/authorized_keys" || return 1
  while read -r key; do
    grep -qxF -e "$key" "$folder/authorized_keys" || printf '%s\\n' "$key" >>"$folder/authorized_keys"
  done <<'KEYS'
${settings.sshKeys.join('\n')}
KEYS
  chmod 600 "$folder/authorized_keys" || return 1
  chown -R "$NEW_USER:" "$folder" || return 1
  mkdir -p "$ROOT/etc/ssh/sshd_config.d" || return 1
  echo 'PasswordAuthentication no' >"$ROOT/etc/ssh/sshd_config.d/10-roost.conf" || return 1
  systemctl enable ssh
}

set_wifi() {
  [ -f "$HERE/${KEYFILE_NAME}" ] || return 0
  folder=$ROOT/etc/NetworkManager/system-connections
  mkdir -p "$folder" || return 1
  install -m 600 "$HERE/${KEYFILE_NAME}" "$folder/roost-wifi.nmconnection.part" || return 1
  sync "$folder/roost-wifi.nmconnection.part" || return 1
  mv "$folder/roost-wifi.nmconnection.part" "$folder/roost-wifi.nmconnection" || return 1
  sync -f "$folder" || return 1
  wipe "$HERE/${KEYFILE_NAME}"
  for state in "$ROOT"/var/lib/systemd/rfkill/*:wlan; do
    [ ! -e "$state" ] || echo 0 >"$state"
  done
  state=$ROOT/var/lib/NetworkManager/NetworkManager.state
  [ ! -f "$state" ] || sed -i 's/^WirelessEnabled=.*/WirelessEnabled=true/' "$state"
  if command -v rfkill >/dev/null; then rfkill unblock wifi || true; fi
}

restore_cmdline() {
  file=$BOOT/cmdline.txt
  size=$(stat -c %s "$file") || return 1
  line=$(tr ' ' '\\n' <"$file" | grep -v -e '^systemd[.]run=' -e '^systemd[.]run_[a-z]*_action=' \\
    -e '^systemd[.]unit=kernel-command-line[.]target$' -e '^$' | tr '\\n' ' ')
  case $line in *root=*) ;; *) return 1 ;; esac
  printf "%-\${size}s" "$line" | head -c "$size" | dd of="$file" bs=4096 conv=notrunc,fsync 2>/dev/null
}

enable_installer() {
  sh "$HERE/${SCRIPT_NAME}" arm
}

attempt() {
  "$@" && return 0
  say "setup step $1 failed; continuing with the next step"
}

attempt set_host
attempt set_user
attempt set_ssh
attempt set_wifi
attempt enable_installer
# If the in-place edit fails, use sed as Raspberry Pi OS does. Otherwise the board would be stuck in a boot loop.
restore_cmdline || sed -i 's/ systemd[.][^ ]*//g' "$BOOT/cmdline.txt" || say "cannot restore cmdline.txt; edit it and remove all parameters that start with 'systemd.'"
rm -f "$HERE/${RUN_NAME}"
sync
say "hostname, user and Wi-Fi are set; rebooting to install the firmware"
exit 0
`;
}
