/**
 * Checks the state folder: whether a write there should survive a power cut, and how long a flushed
 * write takes.
 */

import {
  closeSync,
  existsSync,
  fdatasyncSync,
  openSync,
  statfsSync,
  unlinkSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { shownPath } from '../../firmware/config/index.ts';
import { flushFolder } from '../../firmware/store/index.ts';
import { failed, ok, type Row, warn } from './row.ts';

/** statfs(2) magic numbers of tmpfs and ramfs. */
const IN_MEMORY: ReadonlySet<number> = new Set([0x01021994, 0x858458f6]);
const WRITES = 9;
const BLOCK = Buffer.alloc(512, 1);

/** Leaves no files behind. If the folder does not exist yet, checks its nearest ancestor. */
export function stateRow(folder: string, slotMs: number): Row {
  const nearest = nearestExisting(folder);
  const shown = shownPath(folder);
  const label = nearest === folder ? shown : `${shown} (will be created)`;
  let flushMs: number;
  try {
    flushMs = measureFlushMs(nearest);
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return failed(
      'state',
      `cannot write to ${label}: ${code ?? message}`,
      'give this user write access, or choose another directory with the state setting or ROOST_STATE',
    );
  }
  const detail = `${label}: writing to disk takes ${flushMs.toFixed(1)} ms`;
  if (IN_MEMORY.has(statfsSync(nearest).type)) {
    const hint = 'choose a directory on a disk or SD card with the state setting or ROOST_STATE';
    return warn(
      'state',
      `${label} is on a RAM disk, so the state will be lost in a power cut`,
      hint,
    );
  }
  if (flushMs > slotMs) {
    const hint = 'use a faster SD card or disk, or a slower timing profile';
    return warn('state', `${detail}, longer than the ${slotMs} ms time slot`, hint);
  }
  return ok('state', detail);
}

/** The folder itself, or its nearest existing ancestor. */
export function nearestExisting(folder: string): string {
  let path = folder;
  while (!existsSync(path) && dirname(path) !== path) path = dirname(path);
  return path;
}

/** The median time of a few flushed writes. */
function measureFlushMs(folder: string): number {
  const path = join(folder, `.roost-doctor-${process.pid}`);
  const descriptor = openSync(path, 'wx', 0o600);
  try {
    const times: number[] = [];
    for (let count = 0; count < WRITES; count += 1) {
      const startMs = performance.now();
      writeSync(descriptor, BLOCK, 0, BLOCK.length, 0);
      fdatasyncSync(descriptor);
      times.push(performance.now() - startMs);
    }
    flushFolder(folder);
    return times.sort((a, b) => a - b)[Math.floor(WRITES / 2)]!;
  } finally {
    closeSync(descriptor);
    unlinkSync(path);
  }
}
