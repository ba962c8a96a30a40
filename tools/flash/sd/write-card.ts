/**
 * Writes a plan to an SD card. All files are written under temporary names and verified before any
 * is renamed, so a card that fills up or is removed early keeps its previous content.
 */

import {
  closeSync,
  fsyncSync,
  mkdirSync,
  openSync,
  readdirSync,
  renameSync,
  rmdirSync,
  rmSync,
  statSync,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { configError, shownPath } from '../../../firmware/config/index.ts';
import { flushFolder } from '../../../firmware/store/index.ts';
import { sha256, sha256OfFile } from '../../../firmware/update/index.ts';
import { FlashError } from '../../shell/flash-error.ts';
import type { Card } from './card.ts';
import { PAYLOAD_FOLDER, type PlannedFile, REPORT_NAME } from './card-request.ts';
import { bytesOf, type CardPlan } from './plan.ts';

/** Space left free for a kernel upgrade and the first boot's log. */
const SPARE_BYTES = 40 * 1024 * 1024;
const CHUNK_BYTES = 1024 * 1024;
const PART = '.part';

/** Throws ConfigError if the card has too little free space for the plan. */
export function checkFreeSpace({ folder, freeBytes }: Card, plan: CardPlan): void {
  const needed = bytesOf(plan) + SPARE_BYTES;
  if (freeBytes >= needed) return;
  throw configError(
    folder,
    `not enough space on the boot partition: ${mebibytes(needed)} MiB required, ${mebibytes(freeBytes)} MiB free`,
    'remove files that you do not need, or rewrite the card with Raspberry Pi Imager',
  );
}

function mebibytes(bytes: number): string {
  return (bytes / 1024 / 1024).toFixed(0);
}

interface WriteOptions {
  /** Reports the bytes written so far. */
  readonly onBytes: (written: number, total: number) => void;
  /** Aborts the write. */
  readonly signal: AbortSignal;
}

/** Rejects with a FlashError or ConfigError, leaving the card's previous content intact. */
export async function writeCard(
  { folder }: Card,
  plan: CardPlan,
  { onBytes, signal }: WriteOptions,
): Promise<void> {
  const payload = join(folder, PAYLOAD_FOLDER);
  try {
    mkdirSync(payload, { recursive: true });
    const total = bytesOf(plan);
    let written = 0;
    for (const file of plan.files) {
      for (const bytes of stage(folder, file)) {
        written += bytes;
        onBytes(Math.min(written, total), total);
        await setImmediate();
        signal.throwIfAborted();
      }
    }
    for (const file of plan.files) await readBack(folder, file);
  } catch (error) {
    dropParts(folder, plan);
    throw toWriteError(folder, error, signal.aborted);
  }
  clearPayload(payload);
  for (const { path, as } of plan.kept) renameSync(join(folder, path), join(folder, as));
  for (const file of plan.files) commitFile(folder, file);
  rmSync(join(folder, REPORT_NAME), { force: true });
  flushFolder(folder);
}

/** Removes the temporary files, if the card is still accessible. */
function dropParts(folder: string, { files }: CardPlan): void {
  try {
    for (const { path } of files) wipeFile(join(folder, `${path}${PART}`));
    const payload = join(folder, PAYLOAD_FOLDER);
    if (readdirSync(payload).length === 0) rmdirSync(payload);
  } catch {
    // The caller reports the original error.
  }
}

const WRITE_ERRORS: Readonly<Record<string, readonly [string, string]>> = {
  ENOSPC: ['no space left', 'remove files that you do not need, or use a larger card'],
  EROFS: [
    'the partition became read-only',
    'reinsert the card; if it stays read-only, repair the partition with fsck.vfat',
  ],
  EIO: ['I/O error', 'reinsert the card, and replace it if the error persists'],
  ENODEV: ['it was removed or unmounted', 'reinsert the card and run the command again'],
  ENOENT: ['it was removed or unmounted', 'reinsert the card and run the command again'],
};

function toWriteError(folder: string, error: unknown, isAborted: boolean): unknown {
  if (isAborted)
    return new FlashError('interrupted', `${folder}: interrupted; the card was not changed`, {
      cause: error,
    });
  const known = WRITE_ERRORS[(error as NodeJS.ErrnoException).code ?? ''];
  return known === undefined
    ? error
    : configError(folder, `cannot write to the card: ${known[0]}`, known[1]);
}

/** Writes a file under its temporary name. Yields the size of each synced chunk. */
function* stage(folder: string, { path, content }: PlannedFile): Generator<number> {
  const target = openSync(join(folder, `${path}${PART}`), 'w');
  try {
    for (let at = 0; at < content.length; at += CHUNK_BYTES) {
      const chunk = content.subarray(at, at + CHUNK_BYTES);
      for (let done = 0; done < chunk.length;) done += writeSync(target, chunk, done);
      // Sync each chunk, so that progress reflects the card rather than the page cache.
      fsyncSync(target);
      yield chunk.length;
    }
  } finally {
    closeSync(target);
  }
}

async function readBack(folder: string, { path, content }: PlannedFile): Promise<void> {
  const written = await sha256OfFile(join(folder, `${path}${PART}`));
  if (written === sha256(content)) return;
  throw configError(
    shownPath(join(folder, path)),
    'verification failed: the data on the card differs from what was written',
    'use another card',
  );
}

/** Removes the payload of an earlier flash, wiping its secrets. */
function clearPayload(payload: string): void {
  for (const name of readdirSync(payload)) {
    if (name.endsWith(PART)) continue;
    if (name === 'etc.tar' || name.endsWith('.nmconnection')) wipeFile(join(payload, name));
    else rmSync(join(payload, name), { recursive: true });
  }
}

function commitFile(folder: string, { path, isSecret }: PlannedFile): void {
  const target = join(folder, path);
  if (isSecret) wipeFile(target);
  renameSync(`${target}${PART}`, target);
  flushFolder(dirname(target));
}

/**
 * Overwrites and removes a secret, if it exists. The flash controller writes to other cells, so this
 * protects against a card reader, but not against reading the bare chip. Throws the system error.
 */
export function wipeFile(path: string): void {
  const size = statSync(path, { throwIfNoEntry: false })?.size;
  if (size === undefined) return;
  writeFileSync(path, Buffer.alloc(size), { flag: 'r+', flush: true });
  rmSync(path);
}
