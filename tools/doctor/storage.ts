/**
 * Checks the state folder: whether a write there should survive a power cut, and how long a save
 * takes.
 */

import { existsSync, renameSync, rmSync, statfsSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { shownPath } from '../../firmware/config/index.ts';
import { flushFolder } from '../../firmware/store/index.ts';
import { readEvidence, slowestSaveMs } from './board/evidence.ts';
import { failed, ok, type Row, warn } from './row.ts';

/** statfs(2) magic numbers of tmpfs and ramfs. */
const IN_MEMORY: ReadonlySet<number> = new Set([0x01021994, 0x858458f6]);
const SAVES = 9;
/** A member treats a save of this length as slow (src/runtime/disk-watch.ts). */
const STALL_MS = 400;
/** The member's record covers weeks and the busy boot, in which even a good card has short stalls. */
const RECORDED_STALL_MS = 2000;
const BLOCK = Buffer.alloc(512, 1);

/** Leaves no files behind. If the folder does not exist yet, checks its nearest ancestor. */
export function stateRow(folder: string, slotMs: number): Row {
  const nearest = nearestExisting(folder);
  const shown = shownPath(folder);
  const label = nearest === folder ? shown : `${shown} (will be created)`;
  const times: number[] = [];
  try {
    while (times.length < SAVES && Math.max(...times) < STALL_MS) times.push(timeSaveMs(nearest));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    return failed(
      'state',
      `cannot write to ${label}: ${code ?? message}`,
      'give this user write access, or choose another directory with the state setting or ROOST_STATE',
    );
  }
  if (IN_MEMORY.has(statfsSync(nearest).type)) {
    const hint = 'choose a directory on a disk or SD card with the state setting or ROOST_STATE';
    return warn(
      'state',
      `${label} is on a RAM disk, so the state will be lost in a power cut`,
      hint,
    );
  }
  return speedRow(label, times, slowestSaveMs(readEvidence(folder)), slotMs);
}

/** `recordedMs` is the slowest save of the member's latest run. */
export function speedRow(
  label: string,
  times: readonly number[],
  recordedMs: number | null,
  slotMs: number,
): Row {
  const slowestMs = Math.max(...times);
  const recorded = recordedMs === null ? '' : `, and the member's slowest took ${recordedMs} ms`;
  const detail = `${label}: the slowest test save took ${slowestMs.toFixed(1)} ms${recorded}`;
  if (slowestMs >= STALL_MS || (recordedMs ?? 0) >= RECORDED_STALL_MS) {
    const hint =
      'such stalls delay charging; use a faster SD card or disk, or stop programs that write a lot';
    return warn('state', detail, hint);
  }
  // A save has two flushes.
  if (times.filter((ms) => ms / 2 > slotMs).length > times.length / 2) {
    const hint = 'use a faster SD card or disk, or a slower timing profile';
    return warn('state', `${detail}; most writes exceed the ${slotMs} ms time slot`, hint);
  }
  return ok('state', detail);
}

/** The folder itself, or its nearest existing ancestor. */
export function nearestExisting(folder: string): string {
  let path = folder;
  while (!existsSync(path) && dirname(path) !== path) path = dirname(path);
  return path;
}

/** Takes the same steps as a member's save (firmware/store/replace-file.ts). */
function timeSaveMs(folder: string): number {
  const path = join(folder, `.roost-doctor-${process.pid}`);
  const draft = `${path}.tmp`;
  const startMs = performance.now();
  try {
    writeFileSync(draft, BLOCK, { flag: 'wx', mode: 0o600, flush: true });
    renameSync(draft, path);
    flushFolder(folder);
    return performance.now() - startMs;
  } finally {
    for (const file of [draft, path]) if (existsSync(file)) rmSync(file);
  }
}
