/**
 * The member's side of an update over MQTT. It checks orders, requests the files that the board
 * lacks, and hands them to the board's guard, which verifies everything again as root.
 *
 * Messages are processed one at a time and each chunk is cheap, so the member's own loop is not
 * starved.
 */

import type { KeyObject } from 'node:crypto';
import { archOf } from './arch.ts';
import type { BoardSide } from './board-side.ts';
import { isChunkSigned, parseChunk } from './chunk.ts';
import { Intake, type IntakeOptions } from './intake.ts';
import { refusalOf } from './judge.ts';
import { type Order, orderIdOf, readAbort, readOrder, type SignedText } from './order.ts';
import { LAST_PHASES, type Phase, type Progress, progressText } from './progress.ts';
import { publicKeyOf } from './signature.ts';
import { readSums, sizesByHash } from './sums.ts';
import type { UpdateFolder } from './update-folder.ts';
import { wantText } from './want.ts';

export interface UpdatesOptions {
  readonly swarm: string;
  readonly id: string;
  /** The running version of Roost. */
  readonly version: string;
  /** The trusted release key, as written in the swarm file. */
  readonly publicKey: string;
  readonly folder: UpdateFolder;
  readonly board: BoardSide;
  readonly log: { info(message: string): void; warn(message: string): void };
  /** Publishes without queueing. Returns false if the message was dropped. */
  say(topic: 'want' | 'progress', payload: string, retain: boolean): boolean;
  readonly wallMs: () => number;
  readonly intake?: IntakeOptions;
  /** Overrides `TICK_MS` in tests. */
  readonly turnMs?: number;
}

type SignedOrder = SignedText<Order>;

/** Polling interval while an update is in progress. */
const TURN_MS = 100;
const PROGRESS_EVERY_MS = 1000;
/** Further messages are dropped. Lost chunks are requested again. */
const MOST_WAITING = 32;
/** The guard normally starts within seconds. The timeout covers a board without one. */
const GUARD_PATIENCE_MS = 120_000;
/** Disk space factor: the download, plus the guard's copy and its unpacked tree. */
const COPIES = 3;
const SPARE_BYTES = 16 * 1024 * 1024;

type Work = { readonly topic: string; readonly payload: Uint8Array } | 'turn';

export class Updates {
  private readonly options: UpdatesOptions;
  private readonly key: KeyObject;
  private readonly waiting: Work[] = [];
  private isWorking = false;
  private closed = false;
  private timer: NodeJS.Timeout | null = null;

  private order: SignedOrder | null = null;
  private intake: Intake | null = null;
  /** Sizes of the requested files by hash; null while the checksum list is being downloaded. */
  private lengths: Map<string, number> | null = null;
  private phase: Phase = 'receiving';
  private total = 0;
  private told: Progress | null = null;
  private toldMs = Number.NEGATIVE_INFINITY;
  private handedMs = 0;

  constructor(options: UpdatesOptions) {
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
      log.warn(`update: the order that was there is given up: ${order}`);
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
    this.turnAgain();
  }

  /** Republishes the last progress after a reconnect, since it may have been lost. */
  onUp(): void {
    if (this.told !== null) this.options.say('progress', progressText(this.told), true);
  }

  /** `topic` is the last level of the MQTT topic. */
  onMessage(topic: string, payload: Uint8Array): void {
    if (this.waiting.length >= MOST_WAITING) return;
    this.waiting.push({ topic, payload });
    void this.work();
  }

  async close(): Promise<void> {
    this.closed = true;
    if (this.timer !== null) clearTimeout(this.timer);
    this.waiting.length = 0;
    await this.options.folder.rest();
  }

  private async work(): Promise<void> {
    if (this.isWorking) return;
    this.isWorking = true;
    try {
      for (let next = this.waiting.shift(); next && !this.closed; next = this.waiting.shift()) {
        await this.one(next).catch((error: Error) => this.fail(troubleOf(error)));
      }
    } finally {
      this.isWorking = false;
    }
  }

  private async one(work: Work): Promise<void> {
    if (work === 'turn') await this.turn();
    else if (work.topic === 'order') await this.takeOrder(work.payload);
    else if (work.topic === 'chunk') await this.takeChunk(work.payload);
    else if (work.topic === 'abort') await this.takeAbort(work.payload);
    this.turnAgain();
  }

  private turnAgain(): void {
    if (this.order === null || this.closed || this.timer !== null) return;
    this.timer = setTimeout(() => {
      this.timer = null;
      this.waiting.push('turn');
      void this.work();
    }, this.options.turnMs ?? TURN_MS);
    this.timer.unref();
  }

  private async turn(): Promise<void> {
    if (this.order === null) return;
    if (this.intake !== null) this.ask(this.order, this.intake);
    else await this.lookForResult(this.order);
    this.tell();
  }

  private async takeOrder(payload: Uint8Array): Promise<void> {
    const { swarm, id, version, board, folder, log } = this.options;
    const order = readOrder(payload, this.key);
    const refuse = (message: string): void => {
      log.warn(`update: an order was refused: ${message}`);
      // Not retained, so that it does not replace the progress of a running update.
      const release = typeof order === 'string' ? null : order.value.release;
      const named = { order: orderIdOf(payload), release, phase: 'refused' as const, message };
      this.options.say('progress', progressText(this.progress(named)), false);
    };
    if (typeof order === 'string') return refuse(order);
    if (order.id === this.order?.id || order.id === this.told?.order) return this.tell(true);
    if (!board.isBoard) {
      return refuse(
        'this member does not run from a release on a board; roost flash --ssh puts one there',
      );
    }
    if (board.ownsSwarmFile) {
      return refuse(
        'its swarm file belongs to the member, so its release key is not to be trusted; flash it once over ssh',
      );
    }
    if (this.order !== null && this.intake === null) {
      return refuse(`the board is busy with ${this.order.value.release}; order it again later`);
    }
    const { isClockSet } = board;
    const nowMs = this.options.wallMs();
    const facts = { swarm, member: id, version, arch: archOf(), nowMs, isClockSet };
    const lastSerial = await folder.lastSerial();
    const refusal = refusalOf(order.value, { ...facts, lastSerial });
    if (refusal !== null) return refuse(refusal);
    await folder.make();
    await folder.saveOrder(order.text, order.value.serial);
    log.info(`update: ${order.value.release} was ordered, by order ${order.id}`);
    this.order = order;
    await this.receive(order);
    this.tell(true);
  }

  /** Downloads the checksum list first, since it determines which other files are needed. */
  private async receive(order: SignedOrder): Promise<void> {
    const { sums, sumsBytes } = order.value;
    this.phase = 'receiving';
    this.lengths = null;
    this.total = 0;
    await this.expect(new Map([[sums, sumsBytes]]));
    if (this.intake?.isDone) await this.receiveFiles(order);
  }

  private async receiveFiles(order: SignedOrder): Promise<void> {
    const { folder, board } = this.options;
    const files = readSums(await folder.content(order.value.sums));
    if (typeof files === 'string') return this.fail(`the list of the release is wrong: ${files}`);
    const sizes = sizesByHash(files, order.value.sizes);
    if (sizes === null) return this.fail('the order and the list of its release do not fit');
    const there = await board.hashesOf(new Set(sizes.keys()));
    const lacking = new Map([...sizes].filter(([sha256]) => !there.has(sha256)));
    await folder.keepOnly(new Set([order.value.sums, ...lacking.keys()]));
    this.total = [...lacking.values()].reduce((sum, bytes) => sum + bytes, 0);
    const needed = COPIES * this.total + SPARE_BYTES;
    const free = await folder.freeBytes();
    if (free < needed) {
      return this.fail(
        `there is no room for it: ${megabytes(free)} are free, and ${megabytes(needed)} are needed`,
      );
    }
    this.lengths = lacking;
    await this.expect(lacking);
    if (this.intake?.isDone) await this.handOver(order);
  }

  /** Starts downloading these files, reusing valid data that is already on disk. */
  private async expect(lengths: ReadonlyMap<string, number>): Promise<void> {
    const { folder } = this.options;
    const files = [];
    for (const [sha256, bytes] of lengths) {
      let { bytes: have, isWhole } = await folder.have(sha256);
      if (!isWhole && have >= bytes) {
        isWhole = have === bytes && (await folder.finish(sha256));
        have = isWhole ? bytes : 0;
      }
      if (have > bytes) have = 0;
      files.push({ sha256, bytes, have });
    }
    this.intake = new Intake(files, performance.now(), this.options.intake);
  }

  private ask({ id: order }: SignedOrder, intake: Intake): void {
    const asked = intake.ask(performance.now());
    if (asked !== null) this.options.say('want', wantText({ order, ...asked }), false);
  }

  private async takeChunk(payload: Uint8Array): Promise<void> {
    const { order, intake } = this;
    const chunk = parseChunk(payload);
    if (order === null || intake === null || chunk?.order !== order.id) return;
    const { sha256, offset, data } = chunk;
    if (!intake.expects(sha256, offset, data.length) || !isChunkSigned(payload, this.key)) return;
    await this.options.folder.append(sha256, data);
    intake.took(sha256, data.length, performance.now());
    if (intake.isWhole(sha256) && !(await this.options.folder.finish(sha256))) {
      // Every chunk had a valid signature, so the disk must have corrupted the file.
      this.options.log.warn('update: a file was damaged on this board, and is asked for again');
      intake.restart(sha256);
    }
    if (!intake.isDone) return this.ask(order, intake);
    if (this.lengths === null) await this.receiveFiles(order);
    else await this.handOver(order);
  }

  private async handOver(order: SignedOrder): Promise<void> {
    this.options.log.info(`update: ${order.value.release} is there, and the guard takes over`);
    await this.options.folder.markReady(order.id);
    this.awaitGuard();
    this.tell(true);
  }

  private awaitGuard(): void {
    this.intake = null;
    this.phase = 'checking';
    this.handedMs = performance.now();
  }

  private async lookForResult(order: SignedOrder): Promise<void> {
    const result = await this.options.board.result();
    const isLate = performance.now() - this.handedMs > GUARD_PATIENCE_MS;
    if (result?.order !== order.id) {
      if (!isLate) return;
      return this.fail('the guard of this board does not take it; is roost-update.path enabled?');
    }
    const { phase, reason } = result;
    if (LAST_PHASES.includes(phase)) return this.end(phase, reason);
    if (phase === this.phase) return;
    this.phase = phase;
    this.tell(true);
  }

  private async takeAbort(payload: Uint8Array): Promise<void> {
    const abort = readAbort(payload, this.key);
    if (typeof abort === 'string') {
      return this.options.log.warn(`update: a word to give up was not heeded: ${abort}`);
    }
    const { swarm, member, abort: id } = abort.value;
    if (swarm !== this.options.swarm || member !== this.options.id || id !== this.order?.id) return;
    if (this.intake !== null) await this.end('aborted', null);
    else this.tell(true);
  }

  private async fail(reason: string): Promise<void> {
    if (this.order !== null) await this.end('refused', reason);
    else this.options.log.warn(`update: ${reason}`);
  }

  private async end(phase: Phase, message: string | null): Promise<void> {
    const { folder, log } = this.options;
    const words = `update: ${this.order?.value.release}: ${phase}${message ? `, ${message}` : ''}`;
    if (phase === 'good') log.info(words);
    else log.warn(words);
    this.phase = phase;
    this.tell(true, message);
    this.order = null;
    this.intake = null;
    await folder.clear().catch((error: Error) => log.warn(`update: ${troubleOf(error)}`));
  }

  /** Publishes the progress: immediately if `atOnce`, otherwise at most once per second. */
  private tell(atOnce = false, message: string | null = null): void {
    if (this.order === null) {
      if (this.told !== null) this.options.say('progress', progressText(this.told), true);
      return;
    }
    const nowMs = performance.now();
    if (!atOnce && nowMs - this.toldMs < PROGRESS_EVERY_MS) return;
    const { id, value } = this.order;
    const progress = this.progress({
      order: id,
      release: value.release,
      phase: this.phase,
      message,
    });
    if (!atOnce && isSame(progress, this.told)) return;
    this.told = progress;
    this.toldMs = nowMs;
    this.options.say('progress', progressText(progress), true);
  }

  private progress(said: Pick<Progress, 'order' | 'release' | 'phase' | 'message'>): Progress {
    const bytes = this.lengths === null ? 0 : (this.intake?.haveBytes ?? this.total);
    return { v: 1, ...said, bytes, totalBytes: this.total, t: Math.round(this.options.wallMs()) };
  }
}

function isSame(one: Progress, other: Progress | null): boolean {
  return other !== null && one.phase === other.phase && one.bytes === other.bytes;
}

function troubleOf(error: Error): string {
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ENOSPC') return 'the disk of the board is full; free some space';
  if (code === 'EROFS') return 'the file system of the board is read-only';
  return `it failed on the board: ${error.message}`;
}

function megabytes(bytes: number): string {
  return `${(bytes / 1e6).toFixed(1)} MB`;
}
