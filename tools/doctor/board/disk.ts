/**
 * Checks the card or disk that holds the state: free space, file system errors, wear, and whether
 * writes are possible and survive a power cut.
 */

import { statfsSync } from 'node:fs';
import { plural } from '../../../src/common/format.ts';
import { sum } from '../../../src/common/sum.ts';
import { failed, ok, type Row, warn } from '../row.ts';
import { namesIn, numberOf, textOf } from './files.ts';

/** A release takes about 160 MB with its runtime, and an update temporarily needs a second one. */
const LOW_SPACE_MB = 350;
const CRITICAL_SPACE_MB = 20;

interface DiskSpace {
  readonly freeMb: number;
  readonly totalMb: number;
}

function diskSpaceAt(path: string): DiskSpace {
  const { bavail, blocks, bsize } = statfsSync(path);
  return { freeMb: (bavail * bsize) / 1e6, totalMb: (blocks * bsize) / 1e6 };
}

/** `path` is an existing absolute folder on the disk to check. */
export function diskRow(
  root: string,
  path: string,
  room: (path: string) => DiskSpace = diskSpaceAt,
): Row {
  const { freeMb, totalMb } = room(path);
  const mount = mountOf(mountsOf(root), path);
  const [unit, per] = freeMb >= 10_000 ? ['GB', 1000] : ['MB', 1];
  const text = `${(freeMb / per).toFixed(0)} of ${(totalMb / per).toFixed(0)} ${unit} free`;
  const errors = mount === null ? 0 : errorsOf(root, mount);
  if (errors > 0) {
    return warn(
      'disk',
      `the kernel has recorded ${plural(errors, 'file system error')} on ${mount!.device}`,
      'back up your data and replace the card; it is failing, or was damaged by power cuts',
    );
  }
  const worn = mount === null ? null : wearOf(root, mount);
  if (worn !== null) return warn('disk', worn, 'replace the storage device before it fails');
  if (freeMb < CRITICAL_SPACE_MB) {
    const hint =
      'free up space: run journalctl --vacuum-size=50M and apt-get clean, and delete old traces';
    return failed('disk', `${text}: the member will soon be unable to save its state`, hint);
  }
  if (freeMb < LOW_SPACE_MB) {
    return warn('disk', `${text}: not enough for an update`, 'free up space, or use a larger card');
  }
  return ok('disk', text);
}

/** Checks for read-only and in-memory mounts. Returns null if the root is writable or unknown. */
export function rootRow(root: string, state: string): Row | null {
  const mounts = mountsOf(root);
  const top = mountOf(mounts, '/');
  const below = mountOf(mounts, state);
  if (top === null || below === null) return null;
  if (below.options.includes('ro')) {
    return failed(
      'root',
      `the state directory is on ${below.at}, which is read-only`,
      'check dmesg for disk errors, and replace the card if there are any; if the file system is read-only on purpose, set ROOST_STATE to a writable directory',
    );
  }
  if (isInMemory(mounts, below)) {
    return warn(
      'root',
      `writes to ${below.at} are kept only in memory, so the state will be lost in a power cut`,
      'set ROOST_STATE to a directory on a separate partition, or disable the overlay: sudo raspi-config nonint disable_overlayfs',
    );
  }
  if (top.options.includes('ro'))
    return ok('root', `read-only; the state directory on ${below.at} is writable`);
  return null;
}

/** Errors that ext4 has counted since mkfs or the last fsck. Other file systems keep no count. */
function errorsOf(root: string, { device, type }: Mount): number {
  if (type !== 'ext4') return 0;
  const names =
    device === '/dev/root' ? namesIn(root, 'sys/fs/ext4') : [device.replace(/^\/dev\//, '')];
  return sum(names.map((name) => numberOf(root, `sys/fs/ext4/${name}/errors_count`) ?? 0));
}

/**
 * Only eMMC reports wear; SD cards do not. Source: JEDEC eMMC 5.1, PRE_EOL_INFO and
 * DEVICE_LIFE_TIME_EST.
 */
function wearOf(root: string, { device }: Mount): string | null {
  const disk = /^\/dev\/(mmcblk\d+)/.exec(device)?.[1];
  if (disk === undefined) return null;
  const folder = `sys/block/${disk}/device`;
  const end = numberOf(root, `${folder}/pre_eol_info`);
  const wearEstimates = (textOf(root, `${folder}/life_time`) ?? '').split(/\s+/).map(Number);
  const tenths = Math.max(0, ...wearEstimates.filter(Number.isFinite));
  if (end !== null && end >= 2) return `${device} reports that its spare blocks are nearly used up`;
  return tenths >= 10 ? `${device} reports that it has used at least 90% of its lifetime` : null;
}

interface Mount {
  readonly device: string;
  /** The mount point. */
  readonly at: string;
  readonly type: string;
  readonly options: readonly string[];
}

/** Parses /proc/mounts. In the kernel's order, later mounts cover earlier ones. */
function mountsOf(root: string): Mount[] {
  const lines = textOf(root, 'proc/mounts')?.split('\n') ?? [];
  return lines.flatMap((line) => {
    const [device, at, type, options] = line.split(' ').map(unescaped);
    return options === undefined
      ? []
      : [{ device: device!, at: at!, type: type!, options: options.split(',') }];
  });
}

/** The mount that contains the absolute `path`, or null. */
function mountOf(mounts: readonly Mount[], path: string): Mount | null {
  const holds = (at: string) => at === '/' || path === at || path.startsWith(`${at}/`);
  const holding = mounts.filter(({ at }) => holds(at));
  return holding.sort((a, b) => a.at.length - b.at.length).at(-1) ?? null;
}

const IN_MEMORY: ReadonlySet<string> = new Set(['tmpfs', 'ramfs']);

/** Whether writes to a mount are lost in a power cut. An overlay writes to its upper folder. */
function isInMemory(mounts: readonly Mount[], mount: Mount): boolean {
  if (IN_MEMORY.has(mount.type)) return true;
  if (mount.type !== 'overlay') return false;
  const upper = mount.options
    .find((option) => option.startsWith('upperdir='))
    ?.slice('upperdir='.length);
  const below = upper === undefined ? null : mountOf(mounts, upper);
  return below !== null && below.at !== mount.at && isInMemory(mounts, below);
}

/** /proc/mounts escapes spaces and similar characters in octal. */
function unescaped(text: string): string {
  return text.replace(/\\([0-7]{3})/g, (_, code: string) =>
    String.fromCharCode(Number.parseInt(code, 8)),
  );
}
