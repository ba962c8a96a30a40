/**
 * Holds outgoing messages until the state that they depend on is saved. Every message also waits
 * until its boot number is on disk (S5).
 */
import type { Message } from '../protocol/index.ts';

export interface Outgoing {
  readonly message: Message;
  /** Transmit the message on the radio. */
  readonly air: boolean;
  /** Loop the message back to this member. */
  readonly self: boolean;
  /** The number of the save that must complete first; 0 for none. */
  readonly needs: number;
}

/** Maximum messages waiting for the disk. Beyond this the oldest is dropped. */
const MAX_WAITING = 64;

/**
 * Under a new boot number, an old HELLO would look like a second disk. A promise may rest on a disk
 * that has just been exposed as a backup (S5).
 */
const BOUND_TO_BOOT: ReadonlySet<Message['kind']> = new Set(['hello', 'claim', 'vote', 'admit']);

export class Outbox {
  /** The numbers of the last save that was requested, and of the last that completed. */
  private saves = 0;
  private saved = 0;
  /** The save that contains the current boot number. */
  private bootSave = 0;
  private waiting: Outgoing[] = [];

  /** Numbers a newly requested save. Durable messages from now on wait for it. */
  nextSave(): number {
    this.saves += 1;
    return this.saves;
  }

  /** Records that the last requested save contains a new boot number. */
  startBoot(): void {
    this.bootSave = this.saves;
    this.waiting = this.waiting.filter(({ message }) => !BOUND_TO_BOOT.has(message.kind));
  }

  /** The save that a durable message must wait for. */
  get newestSave(): number {
    return this.saves;
  }

  /** Whether the current boot number is on disk, so that frames may be sent under it. */
  get isBootSaved(): boolean {
    return this.bootSave <= this.saved;
  }

  /** Returns true if the message may be sent now. Otherwise queues it. */
  isReady(outgoing: Outgoing): boolean {
    if (this.isSaved(outgoing)) return true;
    this.waiting.push(outgoing);
    if (this.waiting.length > MAX_WAITING) this.waiting.shift();
    return false;
  }

  /**
   * Records that a save, and so every earlier one, has completed. Returns the released messages in
   * order.
   */
  noteSaved(save: number): Outgoing[] {
    this.saved = Math.max(this.saved, save);
    const ready = this.waiting.filter((outgoing) => this.isSaved(outgoing));
    this.waiting = this.waiting.filter((outgoing) => !this.isSaved(outgoing));
    return ready;
  }

  private isSaved({ needs }: Outgoing): boolean {
    return Math.max(needs, this.bootSave) <= this.saved;
  }
}
