/**
 * The logic of `roost flash --ota`, without terminal output: runs one update over MQTT, from
 * finding the member to its board's verdict.
 */

import { ConfigError } from '../../../firmware/index.ts';
import { raiseSizeLimit } from '../../../firmware/mqtt/index.ts';
import {
  CHUNK_BYTES,
  CHUNK_OVERHEAD_BYTES,
  FINAL_PHASES,
  isFileList,
  type LiveSettings,
  MAX_FILES,
  MAX_RELEASE_BYTES,
  type Manifest,
  type Order,
  type Phase,
  type Progress,
  publicKeyText,
  type SignedText,
  settingsDigest,
  signAbort,
  signSettings,
  type UpdateBoard,
} from '../../../firmware/update/index.ts';
import type { ReleaseTree } from '../../release/tree.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { requireSupported } from '../release-source.ts';
import { type LocalProgram, localProgram, orderOf, Sender } from './sender.ts';
import { type SendUpdateOptions, UpdateConnection } from './update-connection.ts';

const FLASH_DIRECTLY = 'flash the board over SSH or with an SD card';

export interface UpdateOutcome {
  readonly verdict: 'good' | 'unchanged' | 'planned';
  readonly release: string;
  /** Total size of the files that the board lacked. */
  readonly bytes: number;
  /** The version of the program that the update covers; null if it covers none. */
  readonly program: string | null;
  /** The member's latest description of its board. */
  readonly board: UpdateBoard;
  /** The member's levels, schedule or names differed. `verdict` does not cover them. */
  readonly hasNewSettings: boolean;
}

type FilesOutcome = Omit<UpdateOutcome, 'hasNewSettings'>;

/** What to send. The release is chosen once the board's architecture is known. */
interface UpdateRequest extends SendUpdateOptions {
  readonly release: (arch: Manifest['arch']) => Promise<ReleaseTree>;
  /** An error if the administrator's copy of the program cannot be deployed. */
  readonly program: LocalProgram | ConfigError;
  readonly warn: (line: string) => void;
  /** The checksum of the command that the administrator's swarm file starts. */
  readonly command: string;
  readonly settings: LiveSettings;
  readonly downgrade: boolean;
  /** Runs the checks but sends nothing. */
  readonly dryRun: boolean;
}

/** Rejects with a FlashError. Settings come last, because only the new release may accept them. */
export async function sendUpdate(request: UpdateRequest): Promise<UpdateOutcome> {
  await using connection = new UpdateConnection(request);
  const outcome = await sendFiles(connection, request);
  const { settings, key, owner, dryRun } = request;
  const running = outcome.board.settings;
  const hasNewSettings = running !== undefined && running.digest !== settingsDigest(settings);
  if (hasNewSettings && !dryRun) {
    const serial = Math.max(Date.now(), running.serial + 1);
    const { id, text } = signSettings({ stamp: running.stamp, serial, settings }, key);
    const answer = await connection.request('order', text, ({ order }) => order === id);
    throwUnlessGood(answer, owner.id);
  }
  return { ...outcome, hasNewSettings };
}

/**
 * Rejects with a FlashError unless the release and the program end up running, or this is a dry
 * run. They travel in one order and are tried together.
 *
 * If a board has no deployed program, a program that
 * cannot be sent is a warning and not an error.
 */
async function sendFiles(
  connection: UpdateConnection,
  request: UpdateRequest,
): Promise<FilesOutcome> {
  const { owner, dryRun, warn } = request;
  const board = await connection.awaitBoard();
  const hasProgram = (board.program ?? null) !== null;
  let { program: given } = request;
  if (given instanceof ConfigError) {
    if (hasProgram) throw given;
    warn(skippedProgramText(owner.id, given.message));
    given = localProgram([]);
  }
  const program = given;
  const release = await request.release(knownArch(board, owner.id));
  requireSupported(owner.id, [board.release, release.id]);
  refuseEarly(release, board, request);
  const unchanged = {
    verdict: 'unchanged',
    release: release.id,
    bytes: 0,
    program: program.id,
    board,
  } as const;
  const obstacle = programObstacle(board, program, request);
  if (obstacle !== null && !hasProgram) {
    warn(skippedProgramText(owner.id, obstacle));
    return { ...unchanged, program: null };
  }
  if (obstacle !== null) {
    const details = { release: board.release, bytes: 0 };
    throw new FlashError('refused', withheldProgramText(obstacle), { details });
  }
  const isNewProgram = program.id !== (board.program ?? null);
  if (!isNewProgram && board.release === release.id) return unchanged;
  if (dryRun) return { ...unchanged, verdict: 'planned' };
  const bytes = await sendOrder(connection, request, release, isNewProgram ? program : undefined);
  // The restarted member describes its board before it reports the verdict.
  return { ...unchanged, verdict: 'good', bytes, board: connection.board ?? board };
}

/** Why the board cannot run the administrator's program, or null if it can or there is none. */
function programObstacle(
  board: UpdateBoard,
  program: LocalProgram,
  { owner, command }: UpdateRequest,
): string | null {
  if (program.id === null && (board.program ?? null) === null) return null;
  if (board.command !== command) return otherCommandText(owner.id);
  if (program.id === board.program || isFileList(program.ordered)) return null;
  return `an update over MQTT is limited to ${MAX_FILES} files and ${MAX_RELEASE_BYTES / 2 ** 20} MiB; ${FLASH_DIRECTLY}`;
}

/** Runs one order until its verdict is good. Returns the size of the files that the board lacked. */
async function sendOrder(
  connection: UpdateConnection,
  request: UpdateRequest,
  release: ReleaseTree,
  program: LocalProgram | undefined,
): Promise<number> {
  const { owner, key, downgrade } = request;
  // The signing time is the order's serial, which must exceed that of the previous order.
  const what = { swarm: owner.swarm, member: owner.id, downgrade, nowMs: Date.now(), program };
  const order = await orderOf(release, what, key);
  const publish = (chunk: Uint8Array): boolean => connection.publish('chunk', chunk);
  const chunkBytes = await fitToBroker(connection, request, Buffer.byteLength(order.text));
  const sender = new Sender({ release, program, order, key, chunkBytes, publish });
  connection.onWant = (payload) => sender.handleWant(payload);
  try {
    request.log(`sending ${describeUpdate(release.id, program?.id ?? null)} to ${owner.id}`);
    const first = await connection.request(
      'order',
      order.text,
      (heard) => heard.order === order.id,
    );
    return await followProgress(connection, request, order, first);
  } finally {
    sender.close();
  }
}

/** Returns the data size of a chunk that the broker accepts. Throws if the order does not fit. */
async function fitToBroker(
  connection: UpdateConnection,
  { log }: UpdateRequest,
  orderBytes: number,
): Promise<number> {
  const wanted = Math.max(orderBytes, CHUNK_BYTES + CHUNK_OVERHEAD_BYTES);
  const limit = await connection.largestPayload(wanted);
  if (limit < orderBytes) {
    throw new FlashError(
      'refused',
      `the update request (${orderBytes} bytes) is too large for the broker; ${raiseSizeLimit(wanted)}`,
    );
  }
  if (limit < wanted) log(smallerChunksText(limit));
  return Math.min(CHUNK_BYTES, limit - CHUNK_OVERHEAD_BYTES);
}

/** Names a release and, if there is one, a program, for messages. */
export function describeUpdate(release: string, program: string | null): string {
  return program === null ? release : `${release} and program ${program}`;
}

/**
 * Aborts the update in progress, and returns its release. Rejects with a FlashError if there is none
 * or it is too late.
 */
export async function abortUpdate(options: SendUpdateOptions): Promise<string> {
  const { owner, key } = options;
  await using connection = new UpdateConnection(options);
  await connection.awaitBoard();
  const { progress } = connection;
  if (progress === null || progress.order === null || FINAL_PHASES.includes(progress.phase)) {
    throw new FlashError('refused', `no update is in progress on ${owner.id}`);
  }
  const id = progress.order;
  const tooLate = () =>
    new FlashError(
      'refused',
      `too late to cancel: ${owner.id} has already downloaded ${progress.release} and is installing it; wait for the result`,
    );
  if (progress.phase !== 'receiving') throw tooLate();
  const abort = { schemaVersion: 1, swarm: owner.swarm, member: owner.id, abort: id } as const;
  const last = await connection.request(
    'abort',
    signAbort(abort, key).text,
    (heard) => heard.order === id && heard.phase !== 'receiving',
  );
  if (last.phase !== 'aborted') throw tooLate();
  return last.release ?? '';
}

/** Changes nothing. Rejects with a FlashError unless the member is online and accepts updates. */
export async function readBoardInfo(options: SendUpdateOptions): Promise<UpdateBoard> {
  await using connection = new UpdateConnection(options);
  return await connection.awaitBoard();
}

function knownArch({ arch }: UpdateBoard, id: string): Manifest['arch'] {
  if (arch === 'arm64' || arch === 'amd64') return arch;
  throw new FlashError(
    'refused',
    `${id} has the unsupported architecture ${arch}; releases exist only for arm64 and amd64`,
  );
}

/** Fails fast on what the member would also refuse. */
function refuseEarly(release: ReleaseTree, board: UpdateBoard, options: SendUpdateOptions): void {
  const { id } = options.owner;
  const { arch } = release.manifest;
  if (arch !== board.arch) {
    throw new FlashError(
      'refused',
      `this release is built for ${arch}, but the board of ${id} is ${board.arch}`,
    );
  }
  if (board.publicKey === publicKeyText(options.key)) return;
  throw new FlashError(
    'refused',
    `${id} trusts a different release key; specify that key with --release-key, or install ` +
      'the new public key by flashing over SSH',
  );
}

async function followProgress(
  connection: UpdateConnection,
  options: SendUpdateOptions,
  order: SignedText<Order>,
  first: Progress,
): Promise<number> {
  const { owner, log, onBytes, waitMs } = options;
  const { silenceMs, guardMs } = connection.timing;
  let progress = first;
  let other: string | null = null;
  let handedMs: number | null = null;
  let phase: Phase | null = null;
  // Keep the maximum: the member restarts before its final report, which resets its count.
  let bytes = 0;
  connection.onProgress = (heard) => {
    if (heard.order === order.id) progress = heard;
    else if (heard.phase !== 'refused' && heard.order !== null) other = heard.release;
  };
  for (;;) {
    if (progress.phase !== phase) {
      phase = progress.phase;
      const label = describePhase(phase, order.value);
      if (label !== null) log(`${owner.id}: ${label}`);
      if (phase === 'checking' || phase === 'trial') handedMs ??= performance.now();
    }
    bytes = Math.max(bytes, progress.bytes);
    onBytes(progress.bytes, progress.totalBytes);
    if (FINAL_PHASES.includes(phase)) {
      throwUnlessGood(progress, owner.id);
      return bytes;
    }
    if (other !== null) {
      throw new FlashError(
        'refused',
        `this update was superseded: another client sent ${other} to ${owner.id}`,
      );
    }
    const nowMs = performance.now();
    if (handedMs === null && nowMs - connection.heardMs > silenceMs) {
      const { isUp, downReason } = connection.link;
      const problem = isUp ? `${owner.id} stopped responding` : (downReason ?? '');
      const hint = 'run the same command again to resume the transfer';
      throw new FlashError(isUp ? 'time-out' : 'unreachable', `${problem}; ${hint}`);
    }
    if (handedMs !== null && nowMs - handedMs > guardMs + waitMs) {
      throw new FlashError(
        'time-out',
        `timed out waiting for the update result from ${owner.id}; the board rolls back automatically if the health check fails`,
      );
    }
    await connection.pause();
  }
}

export function throwUnlessGood(
  {
    phase,
    bytes,
    totalBytes,
    message,
  }: Pick<Progress, 'phase' | 'bytes' | 'totalBytes' | 'message'>,
  id: string,
): void {
  const why = message ?? 'no reason given';
  const refuse = (kind: FlashError['kind'], text: string): never => {
    throw new FlashError(kind, text, { details: { bytes, totalBytes } });
  };
  if (phase === 'refused')
    refuse(phase, `${id} rejected the update: ${why}; it is still running the previous version`);
  if (phase === 'rolled-back')
    refuse(phase, `${id} failed its health check and rolled back to the previous version: ${why}`);
  if (phase === 'aborted') refuse('refused', `the update of ${id} was canceled by another client`);
}

/** Messages for the intermediate phases. The command reports the final one. */
export function describePhase(phase: Phase, { program }: Pick<Order, 'program'>): string | null {
  if (phase === 'checking') return 'download complete; verifying the update';
  if (phase !== 'trial') return null;
  return `starting the new ${program === undefined ? 'release' : 'program'} and running the health check`;
}

export function smallerChunksText(limit: number): string {
  return `the broker limits messages to about ${limit} bytes; using smaller chunks`;
}

export function skippedProgramText(id: string, reason: string): string {
  return `skipping the program of ${id}: ${reason}`;
}

export function withheldProgramText(reason: string): string {
  return `the program was not sent: ${reason}`;
}

export function otherCommandText(id: string): string {
  return (
    `the swarm file on ${id} starts a different command than yours, ` +
    `and cannot be updated over MQTT; ${FLASH_DIRECTLY}`
  );
}
