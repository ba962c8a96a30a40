/**
 * The folder in which an update grows on its member, below the member's state.
 *
 * ```
 * order          both lines, as they came
 * serial         the highest serial that was ever accepted
 * files/HASH     whole, and checked against that hash
 * files/HASH.part
 * ready          all is there: the board's guard takes over (roost-update.path)
 * ```
 *
 * A break of any kind leaves it such that the rest can be asked for. It is the member's, so the guard believes none of it.
 */

import {
  type FileHandle,
  mkdir,
  open,
  readdir,
  readFile,
  rename,
  rm,
  stat,
  statfs,
} from 'node:fs/promises';
import { join } from 'node:path';
import { replaceFile } from '../store/replace-file.ts';
import { sha256OfFile } from './sha256.ts';

/** So often what was written goes to the disk: much at once would hold up the member's own state. */
const SYNC_BYTES = 256 * 1024;

export class UpdateFolder {
  readonly path: string;
  private readonly files: string;
  private growing: {
    readonly sha256: string;
    readonly handle: FileHandle;
    unsynced: number;
  } | null = null;

  constructor(path: string) {
    this.path = path;
    this.files = join(path, 'files');
  }

  async make(): Promise<void> {
    await mkdir(this.files, { recursive: true, mode: 0o700 });
  }

  /** Null when there is none. */
  order(): Promise<Buffer | null> {
    return orNull(readFile(join(this.path, 'order')));
  }

  /** The serial goes first: what is forgotten in between is an order, and no serial. */
  async saveOrder(text: string, serial: number): Promise<void> {
    await replaceFile(this.path, 'serial', Buffer.from(`${serial}\n`));
    await replaceFile(this.path, 'order', Buffer.from(text));
  }

  async lastSerial(): Promise<number> {
    const text = await orNull(readFile(join(this.path, 'serial'), 'utf8'));
    const serial = Number(text ?? 0);
    return Number.isSafeInteger(serial) ? serial : 0;
  }

  /** How much of a file is there: all of it, or a beginning. */
  async have(sha256: string): Promise<{ readonly bytes: number; readonly isWhole: boolean }> {
    const whole = await orNull(stat(this.whole(sha256)));
    if (whole !== null) return { bytes: whole.size, isWhole: true };
    const part = await orNull(stat(this.part(sha256)));
    return { bytes: part?.size ?? 0, isWhole: false };
  }

  content(sha256: string): Promise<Buffer> {
    return readFile(this.whole(sha256));
  }

  async append(sha256: string, data: Uint8Array): Promise<void> {
    if (this.growing?.sha256 !== sha256) {
      await this.rest();
      const handle = await open(this.part(sha256), 'a', 0o600);
      this.growing = { sha256, handle, unsynced: 0 };
    }
    const { growing } = this;
    await growing!.handle.appendFile(data);
    growing!.unsynced += data.length;
    if (growing!.unsynced < SYNC_BYTES) return;
    growing!.unsynced = 0;
    await growing!.handle.datasync();
  }

  /** The last piece is there: whether the file is what its hash says. One that isn't is gone. */
  async finish(sha256: string): Promise<boolean> {
    await this.rest();
    const part = this.part(sha256);
    // An empty file has no piece.
    await (await open(part, 'a', 0o600)).close();
    if ((await sha256OfFile(part)) !== sha256) {
      await rm(part, { force: true });
      return false;
    }
    await rename(part, this.whole(sha256));
    return true;
  }

  /** Removes what belongs to nothing any more. */
  async keepOnly(hashes: ReadonlySet<string>): Promise<void> {
    await this.rest();
    for (const name of (await orNull(readdir(this.files))) ?? []) {
      const isKept = hashes.has(name.replace(/\.part$/, ''));
      if (!isKept) await rm(join(this.files, name), { recursive: true, force: true });
    }
  }

  /** Of the disk that it is on. */
  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(this.path);
    return bavail * bsize;
  }

  async isReady(): Promise<boolean> {
    return (await orNull(stat(join(this.path, 'ready')))) !== null;
  }

  async markReady(id: string): Promise<void> {
    await this.rest();
    await syncFolder(this.files);
    await replaceFile(this.path, 'ready', Buffer.from(`${id}\n`));
  }

  /** The serial stays. */
  async clear(): Promise<void> {
    await this.keepOnly(new Set());
    for (const name of ['ready', 'order']) await rm(join(this.path, name), { force: true });
  }

  /** Nothing of it is open any more. */
  async rest(): Promise<void> {
    const { growing } = this;
    if (growing === null) return;
    this.growing = null;
    await growing.handle.datasync();
    await growing.handle.close();
  }

  private whole(sha256: string): string {
    return join(this.files, sha256);
  }

  private part(sha256: string): string {
    return join(this.files, `${sha256}.part`);
  }
}

async function syncFolder(path: string): Promise<void> {
  const handle = await open(path, 'r');
  await handle.sync().finally(() => handle.close());
}

/** What is not there is null; all else is an error. */
async function orNull<T>(work: Promise<T>): Promise<T | null> {
  try {
    return await work;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}
