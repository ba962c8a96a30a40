/**
 * A member's part in an update over MQTT: it judges orders, asks for the files that its board lacks, and hands them to
 * the board's guard, which judges everything once more with rights that the member does not have.
 *
 * One message is worked on at a time, and a piece of a file is little work, so the member's own loop gets its turns.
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
  /** Of Roost, as it runs. */
  readonly version: string;
  /** As the swarm file has it. */
  readonly publicKey: string;
  readonly folder: UpdateFolder;
  readonly board: BoardSide;
  readonly log: { info(message: string): void; warn(message: string): void };
  /** Publishes now, or never: false when it is lost. */
  say(topic: 'want' | 'progress', payload: string, retain: boolean): boolean;
  readonly wallMs: () => number;
  readonly intake?: IntakeOptions;
  /** For tests. */
  readonly turnMs?: number;
}

type SignedOrder = SignedText<Order>;

/** How often it looks what is to be done. */
const TURN_MS = 100;
const PROGRESS_EVERY_MS = 1000;
/** More would be a flood: what is lost is asked for again. */
const MOST_WAITING = 32;
/** The guard starts within seconds; where there is none, nobody waits for ever. */
const GUARD_PATIENCE_MS = 120_000;
/** The guard copies and unpacks what comes, beside what is here. */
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
  /** Lengths of what is asked for, by hash; null while that is the list of the release. */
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

  /** Goes on with what a restart has broken off. */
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
    // Members of one machine may share a folder; on a board there is only one.
    if (order.value.member !== this.options.id) return;
    this.order = order;
    const result = await board.result();
    if (result?.order !== order.id && !(await folder.isReady())) await this.receive(order);
    else {
      // The power failed while the guard looked at it: nothing was changed yet, and it may look again.
      if (result?.order === order.id && result.phase === 'checking')
        await folder.markReady(order.id);
      this.awaitGuard();
    }
    this.turnAgain();
  }

  /** The link is up: what was told may be lost. */
  onUp(): void {
    if (this.told !== null) this.options.say('progress', progressText(this.told), true);
  }

  /** `topic`: the last word of it. */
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
      // Not retained: it says nothing of the update that may be under way.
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

  /** First the list; what else is needed follows from it. */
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

  /** What is there of these files already counts, when it is right. */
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
      // The disk did not keep what was written.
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

  /** Now, or when a second has gone by since it was told last. */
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
