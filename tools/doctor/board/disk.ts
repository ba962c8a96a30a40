/**
 * What the doctor says of the card or disk that the state stands on: room, faults that the kernel has noted, how
 * worn it is, and whether it can be written and stays after a power cut.
 */

import { statfsSync } from 'node:fs';
import { failed, ok, type Row, warn } from '../row.ts';
import { namesIn, numberOf, textOf } from './files.ts';
import { isInMemory, isReadOnly, type Mount, mountOf, mountsOf } from './mounts.ts';

/** A release with its runtime takes about 130 MB, and an update needs one more for a while. */
const LITTLE_MB = 300;
const NOTHING_MB = 20;

export interface Room {
  readonly freeMb: number;
  readonly totalMb: number;
}

export function roomAt(path: string): Room {
  const { bavail, blocks, bsize } = statfsSync(path);
  return { freeMb: (bavail * bsize) / 1e6, totalMb: (blocks * bsize) / 1e6 };
}

/** `path`: an existing folder, absolute, on the disk in question. */
export function diskRow(root: string, path: string, room: (path: string) => Room = roomAt): Row {
  const { freeMb, totalMb } = room(path);
  const mount = mountOf(mountsOf(root), path);
  const text = roomText({ freeMb, totalMb });
  const errors = mount === null ? 0 : errorsOf(root, mount);
  if (errors > 0) {
    return warn(
      'disk',
      `the kernel has noted ${errors} faults of the file system on ${mount!.device}`,
      'copy what matters, and put in a new card; the old one is dying, or power was cut too often',
    );
  }
  const worn = mount === null ? null : wearOf(root, mount);
  if (worn !== null) return warn('disk', worn, 'put in a new one before it fails');
  if (freeMb < NOTHING_MB) {
    const mend = 'make room: journalctl --vacuum-size=50M, apt-get clean, old traces';
    return failed('disk', `${text}: the state can soon not be saved`, mend);
  }
  if (freeMb < LITTLE_MB) {
    return warn('disk', `${text}: too little for an update`, 'make room, or take a larger card');
  }
  return ok('disk', text);
}

function roomText({ freeMb, totalMb }: Room): string {
  const [unit, per] = freeMb >= 10_000 ? ['GB', 1000] : ['MB', 1];
  return `${(freeMb / per).toFixed(0)} of ${(totalMb / per).toFixed(0)} ${unit} free`;
}

/** Null where the root can be written, or the machine doesn't tell. */
export function rootRow(root: string, state: string): Row | null {
  const mounts = mountsOf(root);
  const top = mountOf(mounts, '/');
  const below = mountOf(mounts, state);
  if (top === null || below === null) return null;
  if (isReadOnly(below)) {
    return failed(
      'root',
      `${below.at} is read-only, and the state stands on it`,
      'see with dmesg whether the kernel did it because of faults (then: a new card); if you want a read-only root, put the state elsewhere (ROOST_STATE)',
    );
  }
  if (isInMemory(mounts, below)) {
    return warn(
      'root',
      `${below.at} keeps in memory what is written, so the state is gone after a power cut`,
      'put the state on a partition of its own (ROOST_STATE), or switch the overlay off: sudo raspi-config nonint disable_overlayfs',
    );
  }
  if (isReadOnly(top)) return ok('root', `read-only, and the state on ${below.at} can be written`);
  return null;
}

/** What ext4 has counted since it was made or checked. Others don't count. */
function errorsOf(root: string, { device, type }: Mount): number {
  if (type !== 'ext4') return 0;
  const name = device === '/dev/root' ? null : device.replace(/^\/dev\//, '');
  const names = name === null ? namesIn(root, 'sys/fs/ext4') : [name];
  return names.reduce(
    (sum, each) => sum + (numberOf(root, `sys/fs/ext4/${each}/errors_count`) ?? 0),
    0,
  );
}

/** Only eMMC tells; cards don't. Source: JEDEC eMMC 5.1, PRE_EOL_INFO and DEVICE_LIFE_TIME_EST. */
function wearOf(root: string, { device }: Mount): string | null {
  const disk = /^\/dev\/(mmcblk\d+)/.exec(device)?.[1];
  if (disk === undefined) return null;
  const folder = `sys/block/${disk}/device`;
  const end = numberOf(root, `${folder}/pre_eol_info`);
  const lives = (textOf(root, `${folder}/life_time`) ?? '').split(/\s+/).map(Number);
  const tenths = Math.max(0, ...lives.filter(Number.isFinite));
  if (end !== null && end >= 2) return `${device} says that its spare blocks are nearly used up`;
  return tenths >= 10 ? `${device} says that it is worn to 90 percent or more` : null;
}
