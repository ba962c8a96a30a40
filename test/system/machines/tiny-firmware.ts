/**
 * Releases and packages for tests of what is around the firmware: the guard, the units and the package scripts are the
 * real ones, and the firmware is a shell script that tells systemd and the health file what it is asked to. It is
 * made and sent within a second.
 */

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { ARCH } from '../../support/fake-release.ts';
import { etcTar, type FakeRelease, makeFakeRelease, tarOf } from '../../support/guard-board.ts';
import type { Machine } from './machine.ts';

/** `crashes`: it runs well until somebody makes the file /var/lib/roost/crash. */
type Does = 'runs' | 'exits' | 'offline' | 'refuses' | 'crashes';

/** The last line comes up in the reason why it was taken back. */
const PROGRAM = `#!/bin/sh
folder=$(dirname "$(dirname "$(readlink -f "$0")")")
does=$(cat "$folder/lib/does")
if [ "$1" = check ]; then
  case "$*" in *--compile-for*) exit 2 ;; esac
  [ "$does" != refuses ] || { echo "roost: swarm.yaml:3:1: this is not for me" >&2; exit 3; }
  exit 0
fi
[ "$does" != exits ] || { echo "<3>cannot find my left wheel" >&2; exit 7; }
fd=\${ROOST_NOTIFY%%:*}
radio=up
[ "$does" != offline ] || radio=down
printf '%s\\n' pid=$$ "release=\${folder##*/}" role=$1 id=$2 radio=$radio store=ok body=ok >"$ROOST_HEALTH.new"
chmod 644 "$ROOST_HEALTH.new"
mv "$ROOST_HEALTH.new" "$ROOST_HEALTH"
eval "printf READY=1 >&$fd"
trap 'exit 0' TERM
while :; do
  eval "printf WATCHDOG=1 >&$fd"
  [ "$does" != crashes ] || [ ! -e /var/lib/roost/crash ] || { echo "<3>the wheel came off" >&2; exit 9; }
  sleep 0.5
done
`;

const BOARD = 'firmware/system';

/** `ballast` is the content of a file that makes the release take longer to copy. */
export function tinyRelease(
  parent: string,
  version: string,
  does: Does = 'runs',
  ballast = '',
): FakeRelease {
  const units = Object.fromEntries(
    ['robot', 'pad', 'monitor']
      .map((role) => `systemd/roost-${role}.service`)
      .map((path) => {
        return [path, readFileSync(join(BOARD, path), 'utf8')];
      }),
  );
  const notify = readFileSync(join(BOARD, 'systemd/notify.pl'), 'utf8');
  return makeFakeRelease(parent, {
    version,
    files: {
      'bin/roost': PROGRAM,
      'lib/does': does,
      'lib/ballast': ballast,
      'systemd/notify.pl': notify,
      ...units,
    },
  });
}

/** A tiny firmware cannot become unhealthy by itself, so a trial need not watch it for five seconds. */
export function shortenTrials(machine: Machine): void {
  const folder = join(machine.folder, 'etc/systemd/system/roost-trial.service.d');
  mkdirSync(folder);
  writeFileSync(join(folder, 'stay.conf'), '[Service]\nEnvironment=ROOST_STAY_S=1\n', {
    flush: true,
  });
}

/** A package around a release, with the maintainer scripts that real ones have; returns its path. */
export function tinyPackage(parent: string, release: FakeRelease): string {
  const folder = mkdtempSync(join(parent, 'package-'));
  const control = join(folder, 'DEBIAN');
  mkdirSync(control);
  cpSync(release.folder, join(folder, 'usr/lib/roost/release'), { recursive: true });
  cpSync(join(BOARD, 'debian'), control, { recursive: true });
  const version = release.id.split('-')[0];
  writeFileSync(
    join(control, 'control'),
    `Package: roost\nVersion: ${version}\nArchitecture: ${ARCH}\nMaintainer: nobody <nobody@example.org>\nDescription: tiny\n`,
  );
  const file = join(parent, `roost_${release.id}.deb`);
  execFileSync('dpkg-deb', ['--root-owner-group', '-Znone', '-b', folder, file]);
  rmSync(folder, { recursive: true });
  return file;
}

/** Command lines that put it on a machine and try it, as roost flash does; its files go to /root there.
 * On stderr it says `copied in BEFORE AFTER`, in seconds, when it begins to switch. */
export function flashLines(
  machine: Machine,
  scratch: string,
  { id, folder }: FakeRelease,
  wait = 60,
): string {
  writeFileSync(join(scratch, `${id}.tar`), tarOf(folder));
  writeFileSync(join(scratch, 'etc.tar'), etcTar());
  for (const name of [`${id}.tar`, 'etc.tar']) machine.copyIn(join(scratch, name), `/root/${name}`);
  rmSync(join(machine.folder, 'root/guard'), { recursive: true, force: true });
  machine.copyIn(join(BOARD, 'guard'), '/root/guard');
  return `
set -e
slots=/opt/roost/guard/slots
[ -x $slots ] || slots=/root/guard/slots
$slots bootstrap
read -r before _ </proc/uptime
$slots receive ${id} </root/${id}.tar
number=$($slots deploy ${id} --etc </root/etc.tar)
read -r after _ </proc/uptime
echo "copied in $before $after" >&2
exec $slots try $number --wait ${wait}
`;
}
