/**
 * A member's durable state: one small file, replaced atomically.
 *
 * The bytes are written to a temporary file, flushed and renamed. A power cut could undo the
 * renaming, so the folder is flushed too, unless a checksum lets the next start recognize a complete
 * temporary file. Only one save runs at a time, and of the queued saves only the newest is written.
 */

import { join } from 'node:path';
import type { Store } from '../../src/runtime/ports.ts';
import { systemTimers, type Timers } from '../platform/timer.ts';
import { type Disk, systemDisk } from './disk.ts';
import { draftOf, replaceByDraft, replaceFile } from './replace-file.ts';
import { describeFileError, fileError, StoreError } from './store-error.ts';

const FIRST_RETRY_MS = 1000;
const LONGEST_RETRY_MS = 10_000;

type Validator = (bytes: Uint8Array) => boolean;

export interface FileStoreOptions {
  /** The folder for durable state, created if missing. */
  readonly folder: string;
  /** The member's id, which names the file. */
  readonly id: string;
  /** The file extension. Defaults to `state`. */
  readonly kind?: string;
  /** Recognizes a complete file. With it, each save after the first takes only one flush. */
  readonly isIntact?: Validator;
  /** Called with a message when saving fails, and with null when it works again. */
  onError(message: string | null): void;
  /** Overrides for the system's file operations. */
  readonly files?: Partial<Disk> | undefined;
  readonly timers?: Timers | undefined;
  /** For tests: the delay before the first retry. It doubles up to ten times this value. */
  readonly firstRetryMs?: number;
}

export interface FileStore extends Store {
  readonly path: string;
  /** The bytes saved last, or null if there is no file. Throws a StoreError. */
  load(): Uint8Array | null;
  /** Renames the file because it is damaged, and returns its new path. Throws a StoreError. */
  keepDamaged(): string;
  /**
   * Waits for the running save, and tries a queued one once more. Saves that are not durable by
   * then, and all later ones, reject with a StoreError.
   */
  close(): Promise<void>;
}

interface Waiting {
  readonly bytes: Uint8Array;
  /** One for each save() that these bytes, or newer ones, will fulfil. */
  readonly savers: { resolve(): void; reject(error: StoreError): void }[];
}

/** Creates the folder. Throws a StoreError if that fails. */
export function openFileStore(options: FileStoreOptions): FileStore {
  const { folder, id, kind = 'state', onError, isIntact } = options;
  const { timers = systemTimers, firstRetryMs = FIRST_RETRY_MS } = options;
  const disk = { ...systemDisk, ...options.files };
  const name = `${id}.${kind}`;
  const path = join(folder, name);
  disk.prepareFolder(folder);

  let waiting: Waiting | null = null;
  /** Settles when the writer has nothing left to do; it never rejects. */
  let writer: Promise<void> | null = null;
  let closed = false;
  /** The loaded state is still in the temporary file, which the next save would overwrite. */
  let hasDraft = false;
  let isInFolder = false;
  let lastError: string | null = null;
  let wakeUp: (() => void) | null = null;

  const reportError = (message: string | null) => {
    if (message === lastError) return;
    lastError = message;
    onError(message);
  };

  const pause = (delayMs: number) =>
    new Promise<void>((resolve) => {
      const timer = timers.setTimeout(resolve, delayMs);
      wakeUp = () => {
        timers.clearTimeout(timer);
        resolve();
      };
    });

  const load = (): Uint8Array | null => {
    const { bytes, isDraft } = readNewest(disk, path, isIntact);
    hasDraft = isDraft;
    return bytes;
  };

  const replace = async (bytes: Uint8Array): Promise<void> => {
    if (hasDraft && disk.isFile(draftOf(path))) await replaceByDraft(path, null, disk);
    hasDraft = false;
    if (isIntact && isInFolder) await replaceByDraft(path, bytes, disk);
    else await replaceFile(folder, name, bytes, disk);
    isInFolder = true;
  };

  const write = async () => {
    let retryMs = firstRetryMs;
    while (waiting !== null) {
      const { bytes, savers }: Waiting = waiting;
      waiting = null;
      const last = closed;
      try {
        await replace(bytes);
        for (const saver of savers) saver.resolve();
        retryMs = firstRetryMs;
        reportError(null);
      } catch (error) {
        const message = describeFileError('save', path, error);
        if (last) {
          for (const saver of savers) saver.reject(new StoreError(message));
          continue;
        }
        // Newer bytes that arrived meanwhile fulfil these saves as well.
        const newer = waiting as Waiting | null;
        waiting = { bytes: newer?.bytes ?? bytes, savers: [...savers, ...(newer?.savers ?? [])] };
        reportError(message);
        if (closed) continue;
        await pause(retryMs);
        retryMs = Math.min(retryMs * 2, (firstRetryMs * LONGEST_RETRY_MS) / FIRST_RETRY_MS);
      }
    }
    // Cleared synchronously after the last check of the queue, so that no save is missed.
    writer = null;
  };

  return {
    path,
    load,
    keepDamaged: () => disk.keepDamaged(path),
    save(bytes) {
      return new Promise((resolve, reject) => {
        if (closed) {
          reject(new StoreError(`cannot save ${path}: the member is shutting down`));
          return;
        }
        const savers = waiting?.savers ?? [];
        savers.push({ resolve, reject });
        // Copied: slice() of a Buffer would share its memory.
        waiting = { bytes: new Uint8Array(bytes), savers };
        writer ??= write();
      });
    },
    async close() {
      closed = true;
      wakeUp?.();
      await writer;
    },
  };
}

/**
 * The last save, which a power cut may have left in the temporary file. That never replaces a
 * missing or damaged file, whose loss must be noticed. Throws a StoreError.
 */
export function readNewest(
  disk: Disk,
  path: string,
  isIntact?: Validator,
): { readonly bytes: Uint8Array | null; readonly isDraft: boolean } {
  const draft = isIntact && disk.isFile(draftOf(path)) ? loadFile(disk, draftOf(path)) : null;
  const bytes = loadFile(disk, path);
  const isDraft = !!draft && !!bytes && isIntact!(draft) && isIntact!(bytes);
  return { bytes: isDraft ? draft : bytes, isDraft };
}

function loadFile(disk: Disk, path: string): Uint8Array | null {
  try {
    return new Uint8Array(disk.read(path));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw fileError('load', path, error);
  }
}
