/**
 * The administrator's side of an update over MQTT: signs the order and serves the ranges that the
 * member requests. The member tracks what is missing, so the sender can restart at any time.
 */

import type { KeyObject } from 'node:crypto';
import { open, readFile, stat } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import {
  CHUNK_BYTES,
  type FileList,
  type Order,
  type Range,
  readWant,
  type SignedText,
  SUMS_FILE,
  sealChunk,
  sha256,
  signOrder,
} from '../../../firmware/update/index.ts';
import { byPath } from '../../release/sums.ts';
import type { ReleaseTree } from '../../release/tree.ts';
import { type ProgramFile, programList, programVersion } from '../program/program-files.ts';

/** One day: long enough for the slowest link, and short enough to limit a leaked order. */
const ORDER_VALIDITY_MS = 24 * 3600 * 1000;
/** Queue limit, above what a well-behaved member requests. Dropped ranges are requested again. */
const MAX_QUEUED_RANGES = 512;
const FULL_MS = 20;

export interface LocalProgram {
  /** The version that a board with this program reports; null if there are no files. */
  readonly id: string | null;
  readonly ordered: FileList;
  /** The files and their list, by hash. Held in memory, so that an edit cannot spoil a transfer. */
  readonly contents: ReadonlyMap<string, Buffer>;
}

/** The programs of several members share the `pool` of contents, so that each is held only once. */
export function localProgram(
  files: readonly ProgramFile[],
  pool = new Map<string, Buffer>(),
): LocalProgram {
  const list = programList(files);
  const contents = files.toSorted((a, b) => byPath(a.path, b.path)).map(({ content }) => content);
  const pooled = (content: Buffer): [string, Buffer] => {
    const hash = sha256(content);
    return [hash, pool.getOrInsert(hash, content)];
  };
  return {
    id: programVersion(files),
    ordered: {
      sums: sha256(list),
      sumsBytes: list.length,
      sizes: contents.map(({ length }) => length),
    },
    contents: new Map([list, ...contents].map(pooled)),
  };
}

interface OrderFor {
  readonly swarm: string;
  readonly member: string;
  readonly downgrade: boolean;
  readonly nowMs: number;
  /** Absent if the board keeps its program. */
  readonly program?: LocalProgram | undefined;
}

/** Builds and signs the order for a release, reading the file sizes from disk. */
export async function orderOf(
  release: ReleaseTree,
  { swarm, member, downgrade, nowMs, program }: OrderFor,
  key: KeyObject,
): Promise<SignedText<Order>> {
  const sums = await readFile(join(release.folder, SUMS_FILE));
  const sizes: number[] = [];
  for (const { path } of release.files) sizes.push((await stat(join(release.folder, path))).size);
  const { version, arch } = release.manifest;
  const order: Order = {
    schemaVersion: 1,
    swarm,
    member,
    release: release.id,
    version,
    arch,
    sums: sha256(sums),
    sumsBytes: sums.length,
    sizes,
    serial: Math.round(nowMs),
    expires: Math.round(nowMs + ORDER_VALIDITY_MS),
    downgrade,
    ...(program === undefined ? {} : { program: program.ordered }),
  };
  return signOrder(order, key);
}

interface SenderOptions {
  readonly release: ReleaseTree;
  readonly program?: LocalProgram | undefined;
  readonly order: SignedText<Order>;
  readonly key: KeyObject;
  /** The most data in one chunk. Defaults to the most that a member accepts. */
  readonly chunkBytes?: number;
  /** Publishes without queueing. Returns false if the link is down or its backlog is full. */
  publish(chunk: Uint8Array): boolean;
}

export class Sender {
  private readonly options: SenderOptions;
  private readonly paths = new Map<string, string>();
  private queue: Range[] = [];
  private isSending = false;
  private closed = false;

  constructor(options: SenderOptions) {
    const { release, order } = options;
    this.options = options;
    for (const { sha256, path } of release.files)
      this.paths.set(sha256, join(release.folder, path));
    this.paths.set(order.value.sums, join(release.folder, SUMS_FILE));
  }

  /** Handles an untrusted `want` payload. Returns whether it refers to this sender's order. */
  handleWant(payload: Uint8Array): boolean {
    const want = readWant(payload);
    if (want === null || want.order !== this.options.order.id) return false;
    if (want.anew) this.queue = [];
    this.queue.push(...want.ranges.slice(0, MAX_QUEUED_RANGES - this.queue.length));
    void this.send();
    return true;
  }

  close(): void {
    this.closed = true;
    this.queue = [];
  }

  private async send(): Promise<void> {
    if (this.isSending) return;
    this.isSending = true;
    try {
      for (let range = this.queue.shift(); range && !this.closed; range = this.queue.shift()) {
        // Ignore read errors. The member asks again, and the stall is reported as a timeout.
        await this.sendRange(range).catch(() => {});
      }
    } finally {
      this.isSending = false;
    }
  }

  private async sendRange(range: Range): Promise<void> {
    const content = this.options.program?.contents.get(range.sha256);
    if (content !== undefined) {
      return this.sendChunks(range, async (at, bytes) => content.subarray(at, at + bytes));
    }
    const path = this.paths.get(range.sha256);
    if (path === undefined) return;
    await using file = await open(path, 'r');
    await this.sendChunks(range, async (at, bytes) => {
      const { buffer, bytesRead } = await file.read(Buffer.alloc(bytes), 0, bytes, at);
      return buffer.subarray(0, bytesRead);
    });
  }

  private async sendChunks(
    { sha256, offset, bytes }: Range,
    read: (at: number, bytes: number) => Promise<Buffer>,
  ): Promise<void> {
    const { order, key, chunkBytes = CHUNK_BYTES } = this.options;
    for (let at = offset; at < offset + bytes && !this.closed; at += chunkBytes) {
      const data = await read(at, Math.min(chunkBytes, offset + bytes - at));
      if (data.length === 0) return;
      const chunk = sealChunk({ order: order.id, sha256, offset: at, data }, key);
      while (!this.options.publish(chunk) && !this.closed) await sleep(FULL_MS);
    }
  }
}
