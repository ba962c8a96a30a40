/**
 * A pad's relay, based on johnny-five's Relay, with its feedback contact.
 *
 * johnny-five assumes that a relay obeys. In practice a short circuit can weld the contacts closed,
 * and a broken coil or wire keeps them open. So the feedback is compared with the command after the
 * settling time, and the relay is never closed before it was seen open.
 *
 * The settling time starts when the board confirms the command, and ends when the board answers a
 * second query. A plain timer would report a broken relay whenever this process or the serial line
 * is slow.
 */

import five from 'johnny-five';
import type { Clock, TimePorts, Timer } from '../../src/runtime/ports.ts';
import type { RelayBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import type { Io } from '../link/io.ts';
import { componentPin, devicePin } from '../link/pins.ts';
import { type Contact, openContact } from './contact.ts';

/**
 * `welded`: still closed after an open command. `silent`: not seen closed after a close command.
 */
export type RelayFault = 'welded' | 'silent';

/** `sent`: not yet confirmed. `moving`: confirmed by the board. `settled`: feedback is valid. */
type Stage = 'sent' | 'moving' | 'settled';

/** A query without an answer after this time was lost, and is repeated. */
const ASK_AGAIN_MS = 1000;

export class Relay {
  private isCommandedClosed = false;
  private readonly io: Io;
  private readonly board: RelayBoard;
  private readonly clock: Clock;
  private readonly onChange: () => void;
  private readonly device: five.Relay;
  private readonly timer: Timer;
  private readonly contact: Contact | null;
  private stage: Stage = 'sent';
  /** Incremented at each stage, so that answers from earlier stages are ignored. */
  private requestId = 0;
  private askAtMs = 0;
  /** The feedback at the last update; null while it is unknown. */
  private seen: boolean | null = null;
  private isEnded = false;

  /** The relay starts open. `onChange` is called whenever one of its properties may have changed. */
  constructor(
    live: Pick<LiveBoard, 'board' | 'io'>,
    board: RelayBoard,
    ports: TimePorts,
    onChange: () => void,
  ) {
    const { io } = live;
    this.io = io;
    this.board = board;
    this.clock = ports.clock;
    this.onChange = onChange;
    this.device = new five.Relay({
      board: live.board,
      pin: componentPin(board.pin),
      // johnny-five models an active-low relay as normally closed.
      type: board.closed === 'high' ? 'NO' : 'NC',
    });
    this.timer = ports.makeTimer(() => this.update());
    this.contact = board.feedback && openContact(live, board.feedback, ports, () => this.update());
    this.enter('sent', this.clock.nowMs());
    this.open();
    const pin = devicePin(board.pin);
    if (io.pins[pin]?.mode !== io.MODES.OUTPUT) {
      // johnny-five's Relay never sets the pin mode, and `pinMode` may drive the pin low: open again.
      io.pinMode(pin, io.MODES.OUTPUT);
      this.device.open();
    }
  }

  get commandedClosed(): boolean {
    return this.isCommandedClosed;
  }

  /** The relay was commanded open and has settled, and its feedback, if any, confirms this. */
  get mayClose(): boolean {
    if (this.isCommandedClosed || this.stage !== 'settled') return false;
    return this.contact === null || this.seen === false;
  }

  /** The feedback contact's state; null without one, or before its first reading. */
  get feedback(): boolean | null {
    return this.contact?.closed ?? null;
  }

  get fault(): RelayFault | null {
    const { seen } = this;
    if (seen === null || this.stage !== 'settled' || seen === this.isCommandedClosed) return null;
    return seen ? 'welded' : 'silent';
  }

  /** Does nothing unless `mayClose`. */
  close(): void {
    if (this.mayClose) this.put(true);
  }

  open(): void {
    this.put(false);
  }

  /** Opens the relay and releases its timer and listeners. */
  end(): void {
    this.put(false);
    this.isEnded = true;
    this.timer.set(null);
    this.contact?.close();
  }

  private put(closed: boolean): void {
    if (closed) this.device.close();
    else this.device.open();
    // A repeated command does not restart the settling time.
    if (closed !== this.isCommandedClosed) this.enter('sent', this.clock.nowMs());
    this.isCommandedClosed = closed;
    this.ask();
  }

  private update(): void {
    this.seen = this.feedback;
    this.ask();
    this.onChange();
  }

  /** Sends the queries that are due. Local GPIO has no serial line, so it answers immediately. */
  private ask(): void {
    while (this.stage !== 'settled' && this.clock.nowMs() >= this.askAtMs) {
      const { io, requestId } = this;
      this.askAtMs = this.clock.nowMs() + ASK_AGAIN_MS;
      if (io.queryPinState) {
        io.queryPinState(devicePin(this.board.pin), () => {
          if (this.isEnded) return;
          if (requestId === this.requestId) this.noteAnswer();
          this.update();
        });
        break;
      }
      this.noteAnswer();
    }
    this.timer.set(this.stage === 'settled' ? null : this.askAtMs);
  }

  private noteAnswer(): void {
    const nowMs = this.clock.nowMs();
    if (this.stage === 'sent') this.enter('moving', nowMs + this.board.settleMs);
    else this.enter('settled', nowMs);
  }

  private enter(stage: Stage, askAtMs: number): void {
    this.stage = stage;
    this.requestId += 1;
    this.askAtMs = askAtMs;
  }
}
