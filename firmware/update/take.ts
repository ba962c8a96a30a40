/**
 * The board's own verification of an update, run as root before anything is installed. It works on
 * a copy that the member cannot access, and trusts only the release key of the running
 * configuration.
 *
 * The result is the folder `release`, with the checksum list and the received files at their paths.
 * The guard adds the files that the board already has, and checks the whole tree against the list.
 * An order with a program also yields the folder `program`, for `slots deploy --program`.
 */

import type { KeyObject } from 'node:crypto';
import { copyFile, link, lstat, mkdir, readFile, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { intactFiles } from './installation.ts';
import { type FileList, MAX_ORDER_BYTES, type Order, readOrder, type SignedText } from './order.ts';
import { type BoardFacts, refusalReason } from './order-policy.ts';
import { sha256, sha256OfFile } from './release.ts';
import { type ListedFiles, type ListKind, listedFiles, listName } from './sums.ts';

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
  if (text === null) throw new UpdateRefused('the signed update request is missing', null);
  const order = readOrder(text, key);
  if (typeof order === 'string') throw new UpdateRefused(`verification failed: ${order}`, null);
  const refusal = refusalReason(order.value, board);
  if (refusal !== null) throw new UpdateRefused(`verification failed: ${refusal}`, order.id);

  const { files, received } = await verifyList(folder, order.id, order.value, 'release');
  for (const { sha256, path } of files) {
    const from = received.get(sha256);
    if (from !== undefined) await link(from, await withFolder(join(folder, 'release', path)));
  }
  return { order, files: received.size };
}

/**
 * Puts the list and the changed files of a verified order's program into the folder `program`. A
 * renamed file comes from the running program in `etc`. Rejects with UpdateRefused.
 */
export async function takeProgram(
  folder: string,
  orderId: string,
  program: FileList,
  etc: string,
): Promise<void> {
  const { files, sizes, received } = await verifyList(folder, orderId, program, 'program');
  const installed = await intactFiles(etc, 'program', new Set(sizes.keys()));
  for (const { sha256, path } of files) {
    const from = received.get(sha256) ?? installed.get(sha256);
    if (from === undefined) {
      throw new UpdateRefused(
        `the program file ${path} is missing; send the update again`,
        orderId,
      );
    }
    // The guard copies unchanged files itself, and sets all modes from the list.
    if (from === join(etc, path)) continue;
    await copyFile(from, await withFolder(join(folder, 'program', path)));
  }
}

interface VerifiedList extends ListedFiles {
  /** The paths of the files that were sent, by hash. The board may already have the others. */
  readonly received: ReadonlyMap<string, string>;
}

/** Verifies a list and its received files, and creates the folder `kind` with only the list. */
async function verifyList(
  folder: string,
  orderId: string,
  ordered: FileList,
  kind: ListKind,
): Promise<VerifiedList> {
  const list = await readBounded(join(folder, 'files', ordered.sums), ordered.sumsBytes);
  if (list === null || sha256(list) !== ordered.sums) {
    throw new UpdateRefused(
      `the checksum list of the ${kind} does not match the signed update request`,
      orderId,
    );
  }
  const listed = listedFiles(list, ordered, kind);
  if (typeof listed === 'string') throw new UpdateRefused(listed, orderId);
  const received = new Map<string, string>();
  for (const [hash, bytes] of listed.sizes) {
    const path = join(folder, 'files', hash);
    const there = await lstat(path).catch(() => null);
    if (there === null) continue;
    if (!there.isFile() || there.size !== bytes || (await sha256OfFile(path)) !== hash) {
      throw new UpdateRefused(
        `file ${hash.slice(0, 12)} does not match its signed checksum`,
        orderId,
      );
    }
    received.set(hash, path);
  }
  // The member may have left a folder of this name.
  await rm(join(folder, kind), { recursive: true, force: true });
  await writeFile(await withFolder(join(folder, kind, listName(kind))), list);
  return { ...listed, received };
}

/** Creates the folder of `path`, and returns `path`. */
async function withFolder(path: string): Promise<string> {
  await mkdir(dirname(path), { recursive: true });
  return path;
}

/** Returns null unless `path` is a regular file within the size limit. */
async function readBounded(path: string, maxBytes: number): Promise<Buffer | null> {
  const there = await lstat(path).catch(() => null);
  return there?.isFile() && there.size <= maxBytes ? readFile(path) : null;
}
