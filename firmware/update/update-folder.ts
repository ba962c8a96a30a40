/**
 * The download folder of an update, inside the member's state folder.
 *
 * ```
 *   order             the order's two lines, as received
 *   serial            the highest serial ever accepted
 *   files/HASH        a complete file, verified against HASH
 *   files/HASH.part   a partial file
 *   ready             all files are complete: the guard takes over (roost-update.path)
 * ```
 *
 * The download can resume after any interruption. The member owns this folder, so the guard trusts
 * nothing in it.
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
import { sha256OfFile } from './release.ts';

/** Sync interval. One large sync would delay writes of the member's own state. */
const SYNC_BYTES = 256 * 1024;

export class UpdateFolder {
  readonly path: string;
  private readonly files: string;
  private partial: {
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

  /** The stored order, or null. */
  order(): Promise<Buffer | null> {
    return orNull(readFile(join(this.path, 'order')));
  }

  /** Writes the serial first: a crash in between may lose the order, but never the serial. */
  async saveOrder(text: string, serial: number): Promise<void> {
    await replaceFile(this.path, 'serial', Buffer.from(`${serial}\n`));
    await replaceFile(this.path, 'order', Buffer.from(text));
  }

  async lastSerial(): Promise<number> {
    const text = await orNull(readFile(join(this.path, 'serial'), 'utf8'));
    const serial = Number(text ?? 0);
    return Number.isSafeInteger(serial) ? serial : 0;
  }

  /** How much of a file is on disk, and whether it is complete. */
  async storedSize(sha256: string): Promise<{ readonly bytes: number; readonly isWhole: boolean }> {
    const whole = await orNull(stat(this.whole(sha256)));
    if (whole !== null) return { bytes: whole.size, isWhole: true };
    const part = await orNull(stat(this.part(sha256)));
    return { bytes: part?.size ?? 0, isWhole: false };
  }

  content(sha256: string): Promise<Buffer> {
    return readFile(this.whole(sha256));
  }

  async append(sha256: string, data: Uint8Array): Promise<void> {
    if (this.partial?.sha256 !== sha256) {
      await this.closePartial();
      const handle = await open(this.part(sha256), 'a', 0o600);
      this.partial = { sha256, handle, unsynced: 0 };
    }
    const { partial } = this;
    await partial!.handle.appendFile(data);
    partial!.unsynced += data.length;
    if (partial!.unsynced < SYNC_BYTES) return;
    partial!.unsynced = 0;
    await partial!.handle.datasync();
  }

  /**
   * Verifies a fully received file against its hash. Deletes it and returns false on a mismatch.
   */
  async finish(sha256: string): Promise<boolean> {
    await this.closePartial();
    const part = this.part(sha256);
    // An empty file has no chunks, so it may not exist yet.
    await (await open(part, 'a', 0o600)).close();
    if ((await sha256OfFile(part)) !== sha256) {
      await rm(part, { force: true });
      return false;
    }
    await rename(part, this.whole(sha256));
    return true;
  }

  /** Deletes whatever is stored of a file, so that its download starts from the beginning. */
  async discard(sha256: string): Promise<void> {
    await this.closePartial();
    for (const path of [this.part(sha256), this.whole(sha256)]) await rm(path, { force: true });
  }

  /** Removes all files except those with these hashes. */
  async keepOnly(hashes: ReadonlySet<string>): Promise<void> {
    await this.closePartial();
    for (const name of (await orNull(readdir(this.files))) ?? []) {
      const isKept = hashes.has(name.replace(/\.part$/, ''));
      if (!isKept) await rm(join(this.files, name), { recursive: true, force: true });
    }
  }

  /** Free space on the folder's file system. */
  async freeBytes(): Promise<number> {
    const { bavail, bsize } = await statfs(this.path);
    return bavail * bsize;
  }

  async isReady(): Promise<boolean> {
    return (await orNull(stat(join(this.path, 'ready')))) !== null;
  }

  async markReady(id: string): Promise<void> {
    await this.closePartial();
    await syncFolder(this.files);
    await replaceFile(this.path, 'ready', Buffer.from(`${id}\n`));
  }

  /** Removes everything except the serial. */
  async clear(): Promise<void> {
    await this.keepOnly(new Set());
    for (const name of ['ready', 'order']) await rm(join(this.path, name), { force: true });
  }

  /** Syncs and closes the partial file, if one is open. */
  async closePartial(): Promise<void> {
    const { partial } = this;
    if (partial === null) return;
    this.partial = null;
    await partial.handle.datasync();
    await partial.handle.close();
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

/** Maps ENOENT to null and rethrows other errors. */
async function orNull<T>(work: Promise<T>): Promise<T | null> {
  try {
    return await work;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return null;
    throw error;
  }
}
