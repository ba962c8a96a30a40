/** Installs, updates and removes the broker's service on a board. All functions reject with a FlashError. */

import { HUB_BROKER_FOLDER } from '../../firmware/mqtt/index.ts';
import { type BoardShell, errorSummary } from '../flash/board-shell.ts';
import { FlashError } from '../flash/flash-error.ts';
import type { EtcFile } from '../flash/named-files.ts';
import { etcTar } from '../flash/tar-stream.ts';
import { BROKER_DATA, BROKER_UNIT } from './broker-files.ts';
import { runAsRoot } from './survey.ts';

/** The scripts finish even if the connection breaks. */
const PROLOGUE = `trap "" HUP PIPE
unit=${BROKER_UNIT} folder=$ROOST_ROOT${HUB_BROKER_FOLDER} units=$ROOST_ROOT/etc/systemd/system`;

/** The package starts an anonymous broker on loopback, which the owner did not ask for. */
const INSTALL_PACKAGE = `${PROLOGUE}
export DEBIAN_FRONTEND=noninteractive
apt="apt-get -qq -o DPkg::Lock::Timeout=180 -o Acquire::Retries=1 -o Dpkg::Options::=--force-confold"
before=$(systemctl cat mosquitto.service 2>/dev/null)
timeout 180 $apt update >/dev/null 2>&1
output=$($apt install -y --no-install-recommends --no-remove mosquitto 2>&1) || { echo "$output"; exit 1; }
[ -n "$before" ] || systemctl disable --now mosquitto.service || true`;

/**
 * The folder is a link, so that a power cut leaves all of the old files or all of the new ones.
 * A reload disconnects only the clients whose accounts have changed.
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
mkdir -p -m 755 "$folder.d"
new=$(mktemp -d "$folder.d/XXXXXX")
old=$(readlink -e "$folder" || true)
tar -x -f - -C "$new"
chown -R mosquitto: "$new"
action=restart
if [ -n "$old" ] && systemctl is-active -q $unit && cmp -s "$new/$unit" "$units/$unit"; then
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
for each in "$folder.d"/*; do [ "$each" -ef "$folder" ] || rm -rf "$each"; done
sync
echo $action`;

const REMOVE = `${PROLOGUE}
systemctl disable -q --now $unit
rm -rf "$units/$unit" "$folder" "$folder.d" "$ROOST_ROOT${BROKER_DATA}"
systemctl daemon-reload`;

export async function installMosquitto(shell: BoardShell): Promise<void> {
  const result = await runAsRoot(shell, INSTALL_PACKAGE);
  if (result.code === 0) return;
  throw new FlashError(
    'refused',
    `${shell.shown}: cannot install the Debian package mosquitto (${errorSummary(result)}). No board was flashed.\n` +
      'Connect the hub to the internet, or install mosquitto and its dependencies there from .deb files with sudo apt-get install ./*.deb',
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
