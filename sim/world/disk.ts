/**
 * A member's simulated disk: one file that is replaced atomically after a write delay. Writes
 * continue while the process is frozen. A power cut aborts them and may leave the file torn.
 */
import { type Durable, freshDurable } from '../../src/protocol/index.ts';
import type { DockState } from '../../src/roles/index.ts';
import { decodeDurable, encodeDurable } from '../../src/runtime/durable-file.ts';
import type { Crypto } from '../../src/wire/crypto.ts';
import type { Schedule } from './schedule.ts';

/** A saved state, encoded lazily because most states are overwritten before they are read. */
export class SavedState {
  readonly durable: Durable;
  private readonly crypto: Crypto;
  private made: Uint8Array | null = null;

  constructor(durable: Durable, crypto: Crypto) {
    this.durable = durable;
    this.crypto = crypto;
  }

  get bytes(): Uint8Array {
    this.made ??= encodeDurable(this.crypto, this.durable);
    return this.made;
  }
}

type Content = Uint8Array | SavedState;

interface Save {
  readonly content: Content;
  readonly takesMs: number;
  done(): void;
}

export class Disk {
  /** The number of the last save that was requested. */
  saveCount = 0;
  private readonly aborted = new Set<number>();
  flushes = 0;
  bytesWritten = 0;
  /** Called when a write fails, and with null when the disk works again. */
  onError: ((error: string | null) => void) | null = null;
  /** The disk was wiped or torn during the run, so its votes and admissions are lost (S5). */
  lost = false;
  /** The latest backup. */
  backup: Content | null = null;
  /** The backup was restored, and the member may not have noticed. */
  restored = false;
  /** Called once, at the next write. */
  onWrite: (() => void) | null = null;
  /** Duration of a save on a slow disk; null for a normal disk. */
  slowMs: number | null = null;
  /** `ID.pad`, and its next content while the disk has failed. */
  padFile: Uint8Array | null = null;
  /** The place that a program has saved for its next start. */
  programPlace: DockState = 'away';
  private unsavedPadFile: Uint8Array | null = null;
  private readonly schedule: Schedule;
  private readonly errors: string[] = [];
  private size = { bytes: 0, untilMs: 0 };
  /** The firmware also flushes the folder, once after each start. */
  private isFirstWrite = true;
  private written: Content | null = null;
  /** The saves that the running write covers, and those that wait for the next. */
  private writing: Save[] = [];
  private waiting: Save[] = [];
  /** Cache for `stored`, which the checks call at every vote. */
  private read: { readonly bytes: Uint8Array | null; readonly durable: Durable | null } | null =
    null;

  constructor(schedule: Schedule) {
    this.schedule = schedule;
  }

  /** The saves that would not survive a power cut yet. */
  get pendingSaves(): number {
    return this.writing.length + this.waiting.length;
  }

  /** The file's content; null if the disk was never written or was wiped. */
  get bytes(): Uint8Array | null {
    return this.written && bytesOf(this.written);
  }

  set bytes(bytes: Uint8Array | null) {
    this.written = bytes;
  }

  /** Loads the state at a start. `number` identifies a new disk; `torn` reports a damaged file. */
  load(crypto: Crypto, number: number): { readonly durable: Durable; readonly torn: boolean } {
    const { bytes } = this;
    const loaded = bytes && decodeDurable(crypto, bytes);
    const torn = loaded?.state === 'damaged';
    if (loaded?.state === 'intact') return { durable: loaded.durable, torn };
    const fresh = freshDurable(number);
    return { durable: loaded ? { ...fresh, standing: 'outsider' } : fresh, torn };
  }

  /** The current state; null if the file is missing or unreadable. */
  stored(crypto: Crypto): Durable | null {
    if (this.written instanceof SavedState) return this.written.durable;
    const { bytes } = this;
    if (this.read?.bytes !== bytes) {
      const loaded = bytes && decodeDurable(crypto, bytes);
      this.read = { bytes, durable: loaded?.state === 'intact' ? loaded.durable : null };
    }
    return this.read.durable;
  }

  /** Queues a save behind earlier ones. `done` is called once it would survive a power cut. */
  save(content: Content, takesMs: number, done: () => void): void {
    this.saveCount += 1;
    this.waiting.push({ content, takesMs, done });
    this.write();
    const { onWrite } = this;
    this.onWrite = null;
    onWrite?.();
  }

  /** Like the firmware, runs one write at a time, and writes only the newest waiting state. */
  private write(): void {
    const saves = this.waiting;
    if (this.writing.length > 0 || saves.length === 0) return;
    const { content, takesMs } = saves.at(-1)!;
    this.writing = saves;
    this.waiting = [];
    this.schedule.after(this.slowMs ?? takesMs, () => {
      if (this.writing !== saves) return;
      this.writing = [];
      if (this.hasFailed) {
        this.waiting = [...saves, ...this.waiting];
        this.onError?.(this.errors[0]!);
        return;
      }
      this.written = content;
      this.flushes += this.isFirstWrite ? 2 : 1;
      this.isFirstWrite = false;
      this.bytesWritten += this.sizeOf(content);
      this.write();
      for (const save of saves) save.done();
    });
  }

  /** Encoding is slow and the size hardly changes, so after the start it is measured once a minute. */
  private sizeOf(content: Content): number {
    const { nowMs } = this.schedule;
    if (nowMs >= this.size.untilMs)
      this.size = { bytes: bytesOf(content).length, untilMs: nowMs + Math.min(nowMs, 60_000) };
    return this.size.bytes;
  }

  get hasFailed(): boolean {
    return this.errors.length > 0;
  }

  /** Makes every write fail. Returns the repair. */
  fail(error: string): () => void {
    this.errors.push(error);
    return () => {
      this.errors.splice(this.errors.indexOf(error), 1);
      if (this.hasFailed) return;
      this.padFile = this.unsavedPadFile ?? this.padFile;
      this.unsavedPadFile = null;
      this.write();
      this.onError?.(null);
    };
  }

  /** An awaitable `save`. `resume` runs the continuation unless the process has exited. */
  saved(content: Content, takesMs: number, resume: (act: () => void) => void): PromiseLike<void> {
    return awaitable((done) => this.save(content, takesMs, () => resume(done)));
  }

  /** Like the firmware, completes without waiting for a failed disk. */
  savePadFile(bytes: Uint8Array, resume: (act: () => void) => void): PromiseLike<void> {
    if (this.hasFailed) this.unsavedPadFile = bytes;
    else this.padFile = bytes;
    return awaitable((done) => this.schedule.after(0, () => resume(done)));
  }

  wasAborted(save: number): boolean {
    return this.aborted.has(save);
  }

  /** Aborts pending writes. With `torn`, an aborted write also destroys the old state. */
  cutPower(torn: boolean): void {
    const write = this.hasFailed ? undefined : this.writing.at(-1)?.content;
    for (let age = 0; age < this.pendingSaves; age += 1) this.aborted.add(this.saveCount - age);
    this.writing = [];
    this.waiting = [];
    this.unsavedPadFile = null;
    this.isFirstWrite = true;
    if (!torn || !write) return;
    const whole = bytesOf(write);
    this.bytes = whole.slice(0, whole.length >> 1);
    this.lost = true;
  }

  /** Starts an empty file that does not count as lost, because no peer relies on it yet. */
  renew(): void {
    this.bytes = null;
    this.lost = false;
  }

  backUp(): void {
    this.backup = this.written;
  }

  /** Without a backup the disk is empty afterwards. */
  restore(): void {
    this.written = this.backup;
    this.restored = this.backup !== null;
    this.lost = true;
  }

  wipe(): void {
    this.bytes = null;
    this.padFile = null;
    this.programPlace = 'away';
    this.restored = false;
    this.lost = true;
  }
}

function awaitable(begin: (done: () => void) => void): PromiseLike<void> {
  let whenDone = (): void => {};
  begin(() => whenDone());
  return {
    // biome-ignore lint/suspicious/noThenProperty: a thenable that resolves in virtual time.
    then(done) {
      whenDone = done as () => void;
      return undefined as never;
    },
  };
}

function bytesOf(content: Content): Uint8Array {
  return content instanceof SavedState ? content.bytes : content;
}
