/**
 * The board's own verification of an update, run as root before anything is installed. It works on
 * a copy that the member cannot access, and trusts only the release key of the running
 * configuration.
 *
 * The result is the folder `release`, with the checksum list and the received files at their paths.
 * The guard adds the files that the board already has, and checks the whole tree against the list.
 */

import type { KeyObject } from 'node:crypto';
import { link, lstat, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { MAX_ORDER_BYTES, type Order, readOrder, type SignedText } from './order.ts';
import { type BoardFacts, refusalReason } from './order-policy.ts';
import { SUMS_FILE } from './release.ts';
import { sha256, sha256OfFile } from './sha256.ts';
import { readSums, sizesByHash } from './sums.ts';

interface TakenUpdate {
  readonly order: SignedText<Order>;
  /** Number of files received. */
  readonly files: number;
}

/** The message is ready to show to the user. */
export class UpdateRefused extends Error {
  override readonly name = 'UpdateRefused';
  /** The order's id; null if the order itself is missing or invalid. */
  readonly order: string | null;

  constructor(message: string, order: string | null) {
    super(message);
    this.order = order;
  }
}

/** Verifies the copy in `folder`. Rejects with UpdateRefused. */
export async function takeUpdate(
  folder: string,
  key: KeyObject,
  board: BoardFacts,
): Promise<TakenUpdate> {
  const text = await readBounded(join(folder, 'order'), MAX_ORDER_BYTES);
  if (text === null) throw new UpdateRefused('there is no order with it', null);
  const order = readOrder(text, key);
  if (typeof order === 'string') throw new UpdateRefused(`the order is refused: ${order}`, null);
  const refuse = (message: string): never => {
    throw new UpdateRefused(message, order.id);
  };
  const refusal = refusalReason(order.value, board);
  if (refusal !== null) return refuse(`the order is refused: ${refusal}`);

  const { sums, sumsBytes, sizes } = order.value;
  const list = await readBounded(join(folder, 'files', sums), sumsBytes);
  if (list === null || sha256(list) !== sums) {
    return refuse('the list of the release is not the one that was signed');
  }
  const files = readSums(list);
  if (typeof files === 'string') return refuse(`the list of the release is wrong: ${files}`);
  const lengths = sizesByHash(files, sizes);
  if (lengths === null) return refuse('the order and the list of its release do not fit');

  const release = join(folder, 'release');
  await rm(release, { recursive: true, force: true });
  await mkdir(release);
  await writeFile(join(release, SUMS_FILE), list);
  const received = new Map<string, boolean>();
  for (const { sha256, path } of files) {
    const from = join(folder, 'files', sha256);
    if (!received.has(sha256))
      received.set(sha256, await verifyFile(from, sha256, lengths.get(sha256)!));
    if (received.get(sha256) === false) continue;
    const to = join(release, path);
    await mkdir(dirname(to), { recursive: true });
    await link(from, to);
  }
  return { order, files: [...received.values()].filter(Boolean).length };

  /** Returns false if the file was not sent, since the board may have it. Throws if it is wrong. */
  async function verifyFile(path: string, sha256: string, bytes: number): Promise<boolean> {
    const there = await lstat(path).catch(() => null);
    if (there === null) return false;
    const isFit = there.isFile() && there.size === bytes && (await sha256OfFile(path)) === sha256;
    return isFit || refuse(`the file ${sha256.slice(0, 12)} is not what was signed`);
  }
}

/** Returns null unless `path` is a regular file within the size limit. */
async function readBounded(path: string, maxBytes: number): Promise<Buffer | null> {
  const there = await lstat(path).catch(() => null);
  return there?.isFile() && there.size <= maxBytes ? readFile(path) : null;
}
