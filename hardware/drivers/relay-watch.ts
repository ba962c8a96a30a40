/**
 * Compares a relay's feedback with its last command, after the settling time.
 *
 * The settling time starts when the board confirms the command, and ends when the board answers a
 * second query. A plain timer would report a broken relay whenever this process or the serial line
 * is slow.
 */

/**
 * `welded`: still closed after an open command. `silent`: not seen closed after a close command.
 */
export type RelayFault = 'welded' | 'silent';

/** `sent`: not yet confirmed. `moving`: confirmed by the board. `settled`: feedback is valid. */
type Stage = 'sent' | 'moving' | 'settled';

/** A query without an answer after this time was lost, and is repeated. */
const ASK_AGAIN_MS = 1000;

export class RelayWatch {
  private readonly settleMs: number;
  private readonly hasFeedback: boolean;
  private closed = false;
  private stage: Stage | null = null;
  /** Incremented at each stage, so that answers from earlier stages are ignored. */
  private requestId = 0;
  private askAtMs = 0;
  private seen: boolean | null = null;

  constructor(settleMs: number, hasFeedback: boolean) {
    this.settleMs = settleMs;
    this.hasFeedback = hasFeedback;
  }

  get commandedClosed(): boolean {
    return this.closed;
  }

  command(closed: boolean, nowMs: number): void {
    // A repeated command does not restart the settling time.
    if (this.stage !== null && closed === this.closed) return;
    this.closed = closed;
    this.enter('sent', nowMs);
  }

  /** Records the feedback; null while it is unknown. */
  see(closed: boolean | null): void {
    this.seen = closed;
  }

  /** If the board must be queried now, returns the id to pass to `answered`; otherwise null. */
  ask(nowMs: number): number | null {
    if (this.stage === null || this.stage === 'settled' || nowMs < this.askAtMs) return null;
    this.askAtMs = nowMs + ASK_AGAIN_MS;
    return this.requestId;
  }

  answered(requestId: number, nowMs: number): void {
    if (requestId !== this.requestId) return;
    if (this.stage === 'sent') this.enter('moving', nowMs + this.settleMs);
    else if (this.stage === 'moving') this.enter('settled', nowMs);
  }

  /** The relay was commanded open and has settled, and its feedback, if any, confirms this. */
  get mayClose(): boolean {
    if (this.closed || this.stage !== 'settled') return false;
    return !this.hasFeedback || this.seen === false;
  }

  get fault(): RelayFault | null {
    if (!this.hasFeedback || this.seen === null || this.stage !== 'settled') return null;
    if (this.seen === this.closed) return null;
    return this.seen ? 'welded' : 'silent';
  }

  /** When the next query is due; null for none. */
  nextMs(): number | null {
    return this.stage === null || this.stage === 'settled' ? null : this.askAtMs;
  }

  private enter(stage: Stage, askAtMs: number): void {
    this.stage = stage;
    this.requestId += 1;
    this.askAtMs = askAtMs;
  }
}
