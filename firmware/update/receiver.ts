/**
 * The member's side of an update over MQTT. It checks orders, requests the files that the board
 * lacks, and hands them to the board's guard, which verifies everything again as root.
 *
 * Messages are processed one at a time and each chunk is cheap, so the member's own loop is not
 * starved.
 */

import type { KeyObject } from 'node:crypto';
import { sum } from '../../src/common/sum.ts';
import { isChunkSigned, parseChunk, wantText } from './chunk.ts';
import { Download, type DownloadOptions } from './download.ts';
import type { BoardInstallation } from './installation.ts';
import type { SettingsUpdate } from './live-settings.ts';
import {
  carriesSettings,
  type Order,
  orderIdOf,
  readAbort,
  readOrder,
  readSettingsUpdate,
  type SignedText,
  totalBytes,
} from './order.ts';
import { refusalReason } from './order-policy.ts';
import { FINAL_PHASES, type Phase, type Progress, progressText } from './progress.ts';
import { archOf, sha256 as sha256Of } from './release.ts';
import { publicKeyOf } from './signature.ts';
import { listedFiles } from './sums.ts';
import type { UpdateFolder } from './update-folder.ts';

export interface UpdateReceiverOptions {
  readonly swarm: string;
  readonly id: string;
  /** The running version of Roost. */
  readonly version: string;
  /** The trusted release key, as written in the swarm file. */
  readonly publicKey: string;
  readonly folder: UpdateFolder;
  readonly board: BoardInstallation;
  /** `accept` resolves to the reason for a refusal, or null. */
  readonly settings?: { accept(update: SettingsUpdate): Promise<string | null> };
  readonly log: { info(message: string): void; warn(message: string): void };
  /** Publishes without queueing. Returns false if the message was dropped. */
  publish(topic: 'want' | 'progress', payload: string, retain: boolean): boolean;
  readonly wallMs: () => number;
  readonly download?: DownloadOptions;
  /** Overrides `TICK_MS` in tests. */
  readonly tickMs?: number;
}

type SignedOrder = SignedText<Order>;

/** Polling interval while an update is in progress. */
const TICK_MS = 100;
const PROGRESS_EVERY_MS = 1000;
/** Further messages are dropped. Lost chunks are requested again. */
const MAX_QUEUED_MESSAGES = 32;
/** The guard normally starts within seconds. The timeout covers a board without one. */
const GUARD_TIMEOUT_MS = 120_000;
/** Disk space factor: the download, plus the guard's copy and its unpacked tree. */
const COPIES = 3;
const SPARE_BYTES = 16 * 1024 * 1024;

type Work = { readonly topic: string; readonly payload: Uint8Array } | 'turn';

export class UpdateReceiver {
  private readonly options: UpdateReceiverOptions;
  private readonly key: KeyObject;
  private readonly queue: Work[] = [];
  private isWorking = false;
  private closed = false;
  private timer: NodeJS.Timeout | null = null;

  private order: SignedOrder | null = null;
  private download: Download | null = null;
  /** Sizes of the requested files by hash; null while the checksum lists are being downloaded. */
  private lengths: Map<string, number> | null = null;
  private phase: Phase = 'receiving';
  private total = 0;
  private lastProgress: Progress | null = null;
  private lastProgressMs = Number.NEGATIVE_INFINITY;
  private handedMs = 0;

  constructor(options: UpdateReceiverOptions) {
    this.options = options;
    this.key = publicKeyOf(options.publicKey);
  }

  /** Resumes an update that a restart interrupted. */
  async start(): Promise<void> {
    const { folder, board, log } = this.options;
    await folder.make();
    const text = await folder.order();
    if (text === null) return;
    const order = readOrder(text, this.key);
    if (typeof order === 'string') {
      log.warn(`update: discarding the interrupted update: ${order}`);
      return folder.clear();
    }
    // Members on one machine may share a state folder. A board has only one member.
    if (order.value.member !== this.options.id) return;
    this.order = order;
    const result = await board.result();
    if (result?.order !== order.id && !(await folder.isReady())) await this.receive(order);
    else {
      // Power failed while the guard was checking. Nothing has changed yet, so it can retry.
      if (result?.order === order.id && result.phase === 'checking')
        await folder.markReady(order.id);
      this.awaitGuard();
    }
    this.scheduleTick();
  }

  /** Republishes the last progress after a reconnect, since it may have been lost. */
  onUp(): void {
    if (this.lastProgress !== null)
      this.options.publish('progress', progressText(this.lastProgress), true);
  }

  /** `topic` is the last level of the MQTT topic. */
  onMessage(topic: string, payload: Uint8Array): void {
    if (this.queue.length >= MAX_QUEUED_MESSAGES) return;
    this.queue.push({ topic, payload });
    void this.work();
  }

  async close(): Promise<void> {
    this.closed = true;
    if (this.timer !== null) clearTimeout(this.timer);
    this.queue.length = 0;
    await this.options.folder.closePartial();
  }

  private async work(): Promise<void> {
    if (this.isWorking) return;
    this.isWorking = true;
    try {
      for (let next = this.queue.shift(); next && !this.closed; next = this.queue.shift()) {
        await this.dispatch(next).catch((error: Error) => this.fail(describeError(error)));
      }
    } finally {
      this.isWorking = false;
    }
  }

  private async dispatch(work: Work): Promise<void> {
    if (work === 'turn') await this.tick();
    else if (work.topic === 'order') await this.handleOrder(work.payload);
    else if (work.topic === 'chunk') await this.handleChunk(work.payload);
    else if (work.topic === 'abort') await this.handleAbort(work.payload);
    this.scheduleTick();
  }

  private scheduleTick(): void {
    if (this.order === null || this.closed || this.timer !== null) return;
    this.timer = setTimeout(() => {
      this.timer = null;
      this.queue.push('turn');
      void this.work();
    }, this.options.tickMs ?? TICK_MS);
    this.timer.unref();
  }

  private async tick(): Promise<void> {
    if (this.order === null) return;
    if (this.download !== null) this.requestRanges(this.order, this.download);
    else await this.pollResult(this.order);
    this.publishProgress();
  }

  private async handleSettings(payload: Uint8Array): Promise<void> {
    const update = readSettingsUpdate(payload, this.key);
    const refusal =
      typeof update === 'string' ? update : await this.options.settings!.accept(update.value);
    this.answer(payload, null, refusal);
  }

  /** Not retained, so that it does not replace the progress of a running update. */
  private answer(payload: Uint8Array, release: string | null, refusal: string | null): void {
    if (refusal !== null) this.options.log.warn(`update: rejected: ${refusal}`);
    const phase = refusal === null ? 'good' : 'refused';
    const progress = this.progress({ order: orderIdOf(payload), release, phase, message: refusal });
    this.options.publish('progress', progressText(progress), false);
  }

  private async handleOrder(payload: Uint8Array): Promise<void> {
    const { swarm, id, version, board, folder, settings, log } = this.options;
    if (settings && carriesSettings(payload)) return this.handleSettings(payload);
    const order = readOrder(payload, this.key);
    if (typeof order === 'string') return this.answer(payload, null, order);
    const refuse = (message: string): void => this.answer(payload, order.value.release, message);
    if (order.id === this.order?.id || order.id === this.lastProgress?.order)
      return this.publishProgress(true);
    if (!board.isBoard) {
      return refuse('this member was not installed with roost flash; flash it over SSH first');
    }
    if (board.ownsSwarmFile) {
      return refuse(
        'the swarm file on the board is owned by the service user, so its release key cannot be trusted; flash the board over SSH once',
      );
    }
    if (this.order !== null && this.download === null) {
      return refuse(`the board is still installing ${this.order.value.release}; try again later`);
    }
    const { isClockSet } = board;
    const nowMs = this.options.wallMs();
    const facts = { swarm, member: id, version, arch: archOf(), nowMs, isClockSet };
    const lastSerial = await folder.lastSerial();
    const refusal = refusalReason(order.value, { ...facts, lastSerial });
    if (refusal !== null) return refuse(refusal);
    await folder.make();
    await folder.saveOrder(order.text, order.value.serial);
    log.info(`update: downloading ${order.value.release} (request ${order.id})`);
    this.order = order;
    await this.receive(order);
    this.publishProgress(true);
  }

  /** Downloads the checksum lists first, since they determine which other files are needed. */
  private async receive(order: SignedOrder): Promise<void> {
    const { folder, board } = this.options;
    this.phase = 'receiving';
    this.lengths = null;
    this.total = 0;
    // When only the program changes, the board has the release's list.
    const { release, sums } = order.value;
    const installed = await board.sumsOf(release);
    if (installed !== null && sha256Of(installed) === sums) {
      await folder.discard(sums);
      await folder.append(sums, installed);
    }
    await this.startDownload(listSizes(order.value));
    if (this.download?.isDone) await this.receiveFiles(order);
  }

  private async receiveFiles(order: SignedOrder): Promise<void> {
    const { folder, board } = this.options;
    const { program } = order.value;
    const lacking = new Map<string, number>();
    for (const kind of ['release', 'program'] as const) {
      const list = kind === 'release' ? order.value : program;
      if (list === undefined) continue;
      const listed = listedFiles(await folder.content(list.sums), list, kind);
      if (typeof listed === 'string') return this.fail(listed);
      const wanted = new Set(listed.sizes.keys());
      const there = await (kind === 'release'
        ? board.hashesOf(wanted)
        : board.programHashesOf(wanted));
      for (const [sha256, bytes] of listed.sizes) {
        if (!there.has(sha256)) lacking.set(sha256, bytes);
      }
    }
    await folder.keepOnly(new Set([...listSizes(order.value).keys(), ...lacking.keys()]));
    this.total = sum([...lacking.values()]);
    // Each deployment has its own copy of the whole program.
    const programBytes = program === undefined ? 0 : totalBytes(program);
    const needed = COPIES * this.total + programBytes + SPARE_BYTES;
    const free = await folder.freeBytes();
    if (free < needed) {
      return this.fail(
        `not enough disk space: ${megabytes(needed)} required, ${megabytes(free)} free`,
      );
    }
    this.lengths = lacking;
    await this.startDownload(lacking);
    if (this.download?.isDone) await this.handOver(order);
  }

  /** Starts downloading these files, reusing valid data that is already on disk. */
  private async startDownload(lengths: ReadonlyMap<string, number>): Promise<void> {
    const { folder } = this.options;
    const files = [];
    for (const [sha256, bytes] of lengths) {
      const { bytes: have, isWhole } = await folder.storedSize(sha256);
      const isUsable = isWhole
        ? have === bytes
        : have < bytes || (have === bytes && (await folder.finish(sha256)));
      if (!isUsable) await folder.discard(sha256);
      // An empty file has no chunks that would create it.
      if (!isUsable && bytes === 0) await folder.finish(sha256);
      files.push({ sha256, bytes, have: isUsable ? have : 0 });
    }
    this.download = new Download(files, performance.now(), this.options.download);
  }

  private requestRanges({ id: order }: SignedOrder, download: Download): void {
    const asked = download.nextRequest(performance.now());
    if (asked !== null) this.options.publish('want', wantText({ order, ...asked }), false);
  }

  private async handleChunk(payload: Uint8Array): Promise<void> {
    const { order, download } = this;
    const chunk = parseChunk(payload);
    if (order === null || download === null || chunk?.order !== order.id) return;
    const { sha256, offset, data } = chunk;
    if (!download.expects(sha256, offset, data.length) || !isChunkSigned(payload, this.key)) return;
    await this.options.folder.append(sha256, data);
    download.recordChunk(sha256, data.length, performance.now());
    if (download.isWhole(sha256) && !(await this.options.folder.finish(sha256))) {
      // Every chunk had a valid signature, so the disk must have corrupted the file.
      this.options.log.warn('update: a downloaded file is corrupted on disk; downloading it again');
      download.restart(sha256);
    }
    if (!download.isDone) return this.requestRanges(order, download);
    if (this.lengths === null) await this.receiveFiles(order);
    else await this.handOver(order);
  }

  private async handOver(order: SignedOrder): Promise<void> {
    this.options.log.info(`update: downloaded ${order.value.release}; starting the installation`);
    await this.options.folder.markReady(order.id);
    this.awaitGuard();
    this.publishProgress(true);
  }

  private awaitGuard(): void {
    this.download = null;
    this.phase = 'checking';
    this.handedMs = performance.now();
  }

  private async pollResult(order: SignedOrder): Promise<void> {
    const result = await this.options.board.result();
    const isLate = performance.now() - this.handedMs > GUARD_TIMEOUT_MS;
    if (result?.order !== order.id) {
      if (!isLate) return;
      return this.fail(
        'the installation did not start; check that roost-update.path is enabled on the board',
      );
    }
    const { phase, reason } = result;
    if (FINAL_PHASES.includes(phase)) return this.end(phase, reason);
    if (phase === this.phase) return;
    this.phase = phase;
    this.publishProgress(true);
  }

  private async handleAbort(payload: Uint8Array): Promise<void> {
    const abort = readAbort(payload, this.key);
    if (typeof abort === 'string') {
      return this.options.log.warn(`update: ignoring a request to cancel: ${abort}`);
    }
    const { swarm, member, abort: id } = abort.value;
    if (swarm !== this.options.swarm || member !== this.options.id || id !== this.order?.id) return;
    if (this.download !== null) await this.end('aborted', null);
    else this.publishProgress(true);
  }

  private async fail(reason: string): Promise<void> {
    if (this.order !== null) await this.end('refused', reason);
    else this.options.log.warn(`update: ${reason}`);
  }

  private async end(phase: Phase, message: string | null): Promise<void> {
    const { folder, log } = this.options;
    const line = `update: ${this.order?.value.release}: ${phase}${message ? `, ${message}` : ''}`;
    if (phase === 'good') log.info(line);
    else log.warn(line);
    this.phase = phase;
    this.publishProgress(true, message);
    this.order = null;
    this.download = null;
    await folder.clear().catch((error: Error) => log.warn(`update: ${describeError(error)}`));
  }

  /** Publishes the progress: immediately if `atOnce`, otherwise at most once per second. */
  private publishProgress(atOnce = false, message: string | null = null): void {
    if (this.order === null) {
      this.onUp();
      return;
    }
    const nowMs = performance.now();
    if (!atOnce && nowMs - this.lastProgressMs < PROGRESS_EVERY_MS) return;
    const { id, value } = this.order;
    const progress = this.progress({
      order: id,
      release: value.release,
      phase: this.phase,
      message,
    });
    const last = this.lastProgress;
    if (!atOnce && last?.phase === progress.phase && last.bytes === progress.bytes) return;
    this.lastProgress = progress;
    this.lastProgressMs = nowMs;
    this.options.publish('progress', progressText(progress), true);
  }

  private progress(said: Pick<Progress, 'order' | 'release' | 'phase' | 'message'>): Progress {
    const bytes = this.lengths === null ? 0 : (this.download?.haveBytes ?? this.total);
    return { v: 1, ...said, bytes, totalBytes: this.total, t: Math.round(this.options.wallMs()) };
  }
}

/** The sizes of an order's checksum lists, by hash. */
function listSizes(order: Order): Map<string, number> {
  const lists = order.program === undefined ? [order] : [order, order.program];
  return new Map(lists.map(({ sums, sumsBytes }) => [sums, sumsBytes]));
}

function describeError(error: Error): string {
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ENOSPC') return "the board's disk is full; free some space";
  if (code === 'EROFS') return "the board's file system is read-only";
  return `error on the board: ${error.message}`;
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
