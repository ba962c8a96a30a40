/** Installs, updates and removes the broker's service on a board. All functions reject with a FlashError. */

import { HUB_BROKER_FOLDER } from '../../../firmware/mqtt/index.ts';
import {
  BROKER_BACKUPS,
  BROKER_DATA,
  BROKER_UNIT,
  CONFINED_DATA,
  CONFINED_FOLDER,
} from '../../hub/broker-files.ts';
import { type BoardShell, errorSummary, runAsRoot } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { type EtcFile, etcTar } from '../../shell/tar-stream.ts';
import { LIST_EDITS } from './survey.ts';

/** The scripts finish even if the connection breaks. */
const PROLOGUE = `trap "" HUP PIPE
unit=${BROKER_UNIT} folder=$ROOST_ROOT${HUB_BROKER_FOLDER} units=$ROOST_ROOT/etc/systemd/system
confined=$ROOST_ROOT${CONFINED_FOLDER}`;

const BACK_UP_EDITS = `edits=$(${LIST_EDITS})
if [ -n "$edits" ]; then
  mkdir -p "$ROOST_ROOT${BROKER_BACKUPS}"
  backup=$(mktemp -d "$ROOST_ROOT${BROKER_BACKUPS}/$(date +%F)-XXXXXX")
  cp -R "$folder/." "$backup"
  [ ! -f "$units/$unit" ] || cp "$units/$unit" "$backup"
fi`;

/** A new system upgrades itself after its first boot, which is slow on an SD card. */
const APT_WAIT_MINUTES = 20;
const APT_POLL_S = 5;
const APT_BUSY = 75;

/**
 * apt can wait only for some of its locks, and has no exit code for them. The package starts an
 * anonymous broker on loopback, which the owner did not ask for.
 */
const INSTALL_PACKAGE = `${PROLOGUE}
export DEBIAN_FRONTEND=noninteractive LC_ALL=C
apt="apt-get -qq -o Acquire::Retries=1 -o Dpkg::Options::=--force-confold"
waited=0
when_free() {
  until output=$("$@" 2>&1); do
    case $output in *"Could not get lock"*) ;; *) return 1 ;; esac
    [ $waited != 0 ] || echo waiting
    [ $waited -lt ${APT_WAIT_MINUTES * 60} ] || { echo "$output" >&2; exit ${APT_BUSY}; }
    sleep ${APT_POLL_S}
    waited=$((waited + ${APT_POLL_S}))
  done
}
before=$(systemctl cat mosquitto.service 2>/dev/null)
when_free timeout 180 $apt update
echo "$output" >&2
when_free $apt install -y --no-install-recommends --no-remove mosquitto || { echo "$output" >&2; exit 1; }
[ -n "$before" ] || systemctl disable --now mosquitto.service || true`;

/**
 * The folder is a link, so that a power cut leaves all of the old files or all of the new ones.
 * A reload disconnects only the clients whose accounts have changed. The files are in
 * `$folder.d` if the owner has made /etc/mosquitto private.
 */
const APPLY = `${PROLOGUE}
set -e
activate() {
  sync
  ln -sfn "$1" "$folder.next"
  mv -T "$folder.next" "$folder"
  install -m 644 "$folder/$unit" "$units/$unit"
  sync
  systemctl daemon-reload
}
${BACK_UP_EDITS}
umask 022
parent=$confined
mkdir -p "$parent" "$ROOST_ROOT${CONFINED_DATA}"
[ -z "$(find "$parent" "$parent/.." "$parent/../.." -maxdepth 0 ! -perm -001)" ] || parent=$folder.d
mkdir -p "$parent"
new=$(mktemp -d "$parent/XXXXXX")
old=$(readlink -e "$folder" || true)
tar -x -f - -C "$new"
chown -R mosquitto: "$new"
action=restart
if [ -n "$old" ] && [ -z "$edits" ] && systemctl is-active -q $unit && cmp -s "$new/$unit" "$units/$unit"; then
  ! diff -r -x "roost.*" "$old" "$new" >/dev/null || action=reload
  ! diff -r "$old" "$new" >/dev/null || action=none
fi
if [ $action != none ]; then
  activate "$new"
  if ! systemctl $action $unit; then
    journalctl -t roost-broker -n 3 -o cat >&2 || true
    if [ -n "$old" ]; then activate "$old"; systemctl restart $unit; else systemctl stop $unit; fi
    exit 1
  fi
fi
systemctl is-enabled -q $unit || systemctl enable -q $unit
for each in "$confined"/* "$folder.d"/*; do [ "$each" -ef "$folder" ] || rm -rf "$each"; done
rmdir "$confined" "$folder.d" 2>/dev/null || true
sync
echo $action`;

const REMOVE = `${PROLOGUE}
${BACK_UP_EDITS}
systemctl disable -q --now $unit
rm -rf "$units/$unit" "$folder" "$folder.d" "$confined" "$ROOST_ROOT${BROKER_DATA}"
systemctl daemon-reload`;

export async function installMosquitto(
  shell: BoardShell,
  { log }: { readonly log: (line: string) => void },
): Promise<void> {
  const result = await runAsRoot(shell, INSTALL_PACKAGE, {
    onLine(line) {
      if (line === 'waiting')
        log(`waiting up to ${APT_WAIT_MINUTES} minutes for another apt command on ${shell.shown}`);
    },
  });
  if (result.code === 0) return;
  const fix =
    result.code === APT_BUSY
      ? 'Let the other apt command on the hub finish'
      : 'Connect the hub to the internet, or install mosquitto and its dependencies there from .deb files with sudo apt-get install ./*.deb';
  throw new FlashError(
    'refused',
    `${shell.shown}: cannot install the Debian package mosquitto (${errorSummary(result)}). No board was flashed.\n${fix}`,
  );
}

/** Resolves to false if the broker already ran with these files. */
export async function applyBroker(shell: BoardShell, files: readonly EtcFile[]): Promise<boolean> {
  const result = await runAsRoot(shell, APPLY, { input: etcTar(files) });
  if (result.code === 0) return result.stdout.trim() !== 'none';
  throw new FlashError(
    'refused',
    `${shell.shown}: the broker did not accept its new configuration (${errorSummary(result)}); ` +
      `check its log: ${shell.manualCommand(`sudo journalctl -u ${BROKER_UNIT} -n 50`)}`,
  );
}

export async function hasBroker(shell: BoardShell): Promise<boolean> {
  return (await runAsRoot(shell, `${PROLOGUE}\n[ -d "$folder" ]`)).code === 0;
}

export async function removeBroker(shell: BoardShell): Promise<void> {
  await runAsRoot(shell, REMOVE);
}
