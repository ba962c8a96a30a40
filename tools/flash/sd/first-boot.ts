/**
 * Generates the first-boot script on the boot partition, for both OS releases.
 *
 * `arm` runs early in the boot. It moves the configuration and key to a root-only folder, wipes
 * them from the boot partition, and installs a systemd unit. Once the system is up, the unit
 * installs the package and passes the release and configuration to the guard, like every other
 * flashing method. Power may fail at any point, so each step is idempotent and the unit remains
 * until all are done. After ten failed starts, the script gives up and removes the key.
 *
 * The package is self-contained, so no network is needed.
 */

import { shellWord } from '../../../firmware/index.ts';
import { sha256 } from '../../../firmware/update/index.ts';
import {
  BOARD_MOUNT,
  type CardRequest,
  MARK,
  PAYLOAD_FOLDER,
  REPORT_NAME,
  SCRIPT_NAME,
} from './card-request.ts';
import { systemScript } from './system-setup.ts';

const STATE_FOLDER = '/var/lib/roost-first-boot';
const UNIT = 'roost-first-boot.service';
/** Where the Debian package installs the release, including the guard. */
const PACKAGED = '/usr/lib/roost/release';
const MAX_STARTS = 10;
const RETRY_S = 30;

/** Not a oneshot unit, so neither the boot nor ssh logins wait for it. */
const UNIT_TEXT = `[Unit]
Description=Roost first-boot setup
After=cloud-config.service NetworkManager.service network.target
ConditionPathExists=${STATE_FOLDER}/${SCRIPT_NAME}
StartLimitIntervalSec=0

[Service]
Type=exec
ExecStart=/bin/sh ${STATE_FOLDER}/${SCRIPT_NAME} run
Restart=on-failure
RestartSec=${RETRY_S}

[Install]
WantedBy=multi-user.target`;

/** The shell function `wipe FILE`. A missing file is not an error. */
export const WIPE = `# Overwrites and removes a file. Old data may remain in the flash chip, but a card reader cannot access it.
wipe() {
  [ -f "$1" ] || return 0
  wipe_blocks=$(($(stat -c %s "$1") / 4096 + 1))
  dd if=/dev/zero of="$1" bs=4096 count="$wipe_blocks" conv=notrunc,fsync 2>/dev/null || true
  rm -f "$1"
  sync -f "$(dirname "$1")" || sync
}
`;

export function firstBootScript(request: CardRequest): string {
  const { id, job, waitMs, settings, etcTar } = request;
  const { release, sha256: packageSha256 } = request.package;
  return `#!/bin/sh
# ${MARK} for ${id}: installs the firmware on the first boot.

set -u
umask 077
ROOT=\${ROOST_ROOT:-}
BOOT=$ROOT${BOARD_MOUNT}
HERE=$BOOT/${PAYLOAD_FOLDER}
STATE=$ROOT${STATE_FOLDER}
REPORT=$BOOT/${REPORT_NAME}
UNIT=${UNIT}
SYSTEMCTL=\${ROOST_SYSTEMCTL:-systemctl}
JOB=${shellWord(job)}
ID=${shellWord(id)}
RELEASE=${shellWord(release)}
PACKAGE=$HERE/$RELEASE.deb
PACKAGE_SHA256=${packageSha256}
ETC_SHA256=${sha256(etcTar)}
WAIT_S=${Math.ceil(waitMs / 1000)}
HAS_WIFI=${settings.wifi === null ? 'no' : 'yes'}

say() {
  printf 'roost: %s\\n' "$*"
  printf '%s %s\\n' "$(date -u +%Y-%m-%dT%H:%M:%SZ)" "$*" >>"$REPORT" || true
}

matches() {
  [ -f "$2" ] && [ "$(sha256sum <"$2" | cut -d' ' -f1)" = "$1" ]
}

${WIPE}${ARM}${systemScript(request)}${RUN}
case \${1:-} in
  arm) arm "\${2:-}" ;;
  run) run ;;
  *) echo "usage: ${SCRIPT_NAME} arm [start] | run" >&2; exit 2 ;;
esac
`;
}

const ARM = `
# Copies the configuration to the root partition, syncs it, and only then wipes it from the boot partition.
take() {
  if [ -f "$STATE/job" ] && [ "$(cat "$STATE/job")" != "$JOB" ]; then drop_state; fi
  mkdir -p "$STATE" && chmod 700 "$STATE" && echo "$JOB" >"$STATE/job" || return 1
  if matches "$ETC_SHA256" "$HERE/etc.tar" && ! matches "$ETC_SHA256" "$STATE/etc.tar"; then
    cp "$HERE/etc.tar" "$STATE/etc.part" && sync "$STATE/etc.part" || return 1
    matches "$ETC_SHA256" "$STATE/etc.part" || return 1
    mv "$STATE/etc.part" "$STATE/etc.tar" && sync -f "$STATE" || return 1
  fi
  wipe "$HERE/etc.tar"
  matches "$ETC_SHA256" "$STATE/etc.tar" && return 0
  say "the configuration of $ID on this card is corrupted; flash the card again"
  return 1
}

drop_state() {
  wipe "$STATE/etc.tar"
  rm -rf "$STATE"
}

arm() {
  if ! take; then
    # After the last attempt, wipe the key even though it could not be copied.
    echo try >>"$HERE/tries"
    [ "$(wc -l <"$HERE/tries")" -lt ${MAX_STARTS} ] || wipe "$HERE/etc.tar"
    say "cannot copy the configuration of $ID from the boot partition; check whether the root partition is full or read-only"
    return 1
  fi
  cp "$0" "$STATE/${SCRIPT_NAME}.part" && mv "$STATE/${SCRIPT_NAME}.part" "$STATE/${SCRIPT_NAME}" || return 1
  cat >"$ROOT/etc/systemd/system/$UNIT" <<'END' || return 1
${UNIT_TEXT}
END
  chmod 644 "$ROOT/etc/systemd/system/$UNIT"
  sync -f "$STATE"
  "$SYSTEMCTL" daemon-reload
  "$SYSTEMCTL" enable "$UNIT" || return 1
  [ "$1" != start ] || "$SYSTEMCTL" start --no-block "$UNIT"
}
`;

const RUN = `
# Prints the end of a log file as one line.
said() {
  tail -n 3 "$1" | tr -s '\\n ' ' '
}

fail() {
  say "$*"
  if [ "$starts" -ge ${MAX_STARTS} ]; then
    say "attempt $starts of ${MAX_STARTS} failed, so $ID is not set up and its key was removed; fix the error above and flash the card again"
    finish
    exit 0
  fi
  say "attempt $starts of ${MAX_STARTS} failed; retrying in ${RETRY_S} s or at the next boot"
  exit 1
}

run() {
  starts=$(($(cat "$STATE/starts" 2>/dev/null || echo 0) + 1))
  echo "$starts" >"$STATE/starts"
  sync -f "$STATE"
  say "setting up this board as $ID with release $RELEASE"
  if [ ! -f "$STATE/done" ]; then
    wifi_on
    set_up_system
    install_package
    deploy
    say "$ID is set up; its key was removed from the boot partition"
    : >"$STATE/done"
    sync -f "$STATE"
  fi
  finish
}

# Raspberry Pi OS keeps the Wi-Fi off until a country is set.
wifi_on() {
  [ "$HAS_WIFI" = yes ] || return 0
  if command -v rfkill >/dev/null; then rfkill unblock wifi || true; fi
  if command -v nmcli >/dev/null; then nmcli radio wifi on >/dev/null 2>&1 || true; fi
}

SLOTS=$ROOT${PACKAGED}/guard/slots

install_package() {
  [ ! -f "$STATE/installed" ] || return 0
  matches "$PACKAGE_SHA256" "$PACKAGE" || fail "the firmware package on this card is corrupted; flash the card again"
  export DEBIAN_FRONTEND=noninteractive
  dpkg --configure -a >/dev/null 2>&1 || true
  dpkg -i "$PACKAGE" >"$STATE/dpkg.log" 2>&1 || fail "dpkg: $(said "$STATE/dpkg.log")"
  sync
  : >"$STATE/installed"
}

# Requires only working storage. Radio and hardware problems are logged, but must not leave the board without firmware.
deploy() {
  wait_for_trial
  number=$(cat "$STATE/deployment" 2>/dev/null)
  # The health check may have resumed and passed after a power failure.
  if [ -n "$number" ] && [ "$("$SLOTS" result)" = "good $number" ]; then return 0; fi
  "$SLOTS" deploy "$RELEASE" --etc <"$STATE/etc.tar" >"$STATE/deploy.out" 2>"$STATE/deploy.log" ||
    fail "cannot deploy the configuration: $(said "$STATE/deploy.log")"
  number=$(tail -n 1 "$STATE/deploy.out")
  echo "$number" >"$STATE/deployment"
  sync -f "$STATE"
  "$SLOTS" try "$number" --wait "$WAIT_S" --need store=ok >"$STATE/try.log" 2>&1 ||
    fail "$ID failed its health check: $(said "$STATE/try.log")"
  say "$(grep . "$STATE/try.log" | tail -n 1)"
}

wait_for_trial() {
  waited_s=0
  while [ "$("$SLOTS" result)" = trial ] && [ "$waited_s" -lt 600 ]; do
    sleep 2
    waited_s=$((waited_s + 2))
  done
}

# Removes the Wi-Fi key from the boot partition, and from the copies and logs that cloud-init keeps.
forget_wifi() {
  file=$BOOT/network-config
  [ -f "$file" ] && grep -q '^# ${MARK}' "$file" || return 0
  key=$(sed -n 's/^ *password: "\\([0-9a-f]*\\)"$/\\1/p' "$file")
  echo '# ${MARK}; applied on the first boot, then cleared' >"$STATE/network-config"
  wipe "$file"
  cp "$STATE/network-config" "$file"
  [ -n "$key" ] || return 0
  # Keep the same length, because one of these files is binary.
  nothing=$(printf %s "$key" | tr 0-9a-f x)
  grep -rlF -e "$key" "$ROOT/var/lib/cloud" "$ROOT/var/log" "$ROOT/run/cloud-init" 2>/dev/null | while read -r copy; do
    LC_ALL=C sed -i "s/$key/$nothing/g" "$copy" || true
  done
}

finish() {
  forget_wifi
  wipe "$HERE/etc.tar"
  rm -rf "$HERE"
  # Sync before removing the state, or a surviving script on the boot partition would start over.
  sync -f "$BOOT"
  # Wipe before removing the unit, which repeats this step after a power failure.
  wipe "$STATE/etc.tar"
  "$SYSTEMCTL" disable "$UNIT" >/dev/null 2>&1 || true
  rm -f "$ROOT/etc/systemd/system/$UNIT"
  drop_state
  sync
  "$SYSTEMCTL" daemon-reload || true
}
`;
