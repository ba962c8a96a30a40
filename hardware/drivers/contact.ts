/**
 * A debounced contact on a digital pin: a dock contact, a pad contact or a relay's feedback.
 *
 * johnny-five's Switch and Button report an edge only after a quiet period, so they never report a
 * contact that chatters continuously. This driver gets every edge from the IO plugin and debounces
 * on the injected clock.
 */

import type { TimePorts } from '../../src/runtime/ports.ts';
import type { ContactBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import { devicePin, levelValue } from '../link/pins.ts';

export interface Contact {
  /** The debounced state; null until the board has reported the level. */
  readonly closed: boolean | null;
  /** Closed continuously for the debounce time. False at the first sign of opening. */
  readonly steady: boolean;
  /** The number of openings, including bounces. */
  readonly openings: number;
  close(): void;
}

/** `onChange` is called whenever a property of the contact may have changed. */
export function openContact(
  { io }: Pick<LiveBoard, 'io'>,
  board: ContactBoard,
  { clock, makeTimer }: TimePorts,
  onChange: () => void,
): Contact {
  const pin = devicePin(board.pin);
  const closedValue = levelValue(board.closed);
  const debounce = new Debounce(board.debounceMs);
  let openings = 0;
  let isOpen = true;

  const timer = makeTimer(() => {
    timer.set(debounce.nextMs(clock.nowMs()));
    onChange();
  });
  const read = (value: number): void => {
    if (!isOpen) return;
    const nowMs = clock.nowMs();
    const closed = value === closedValue;
    const known = debounce.closed(nowMs) !== null;
    if (!debounce.read(closed, nowMs)) return;
    if (!closed && known) openings += 1;
    timer.set(debounce.nextMs(nowMs));
    onChange();
  };

  if (!board.pullUp) io.pinMode(pin, io.MODES.INPUT);
  else if (io.pins[pin]?.supportedModes.includes(io.MODES.PULLUP)) io.pinMode(pin, io.MODES.PULLUP);
  else {
    // Before Firmata 2.5, a pull-up is enabled by writing high to the input.
    io.pinMode(pin, io.MODES.INPUT);
    io.digitalWrite(pin, io.HIGH);
  }
  io.digitalRead(pin, read);

  return {
    get closed() {
      return debounce.closed(clock.nowMs());
    },
    get steady() {
      return debounce.steady(clock.nowMs());
    },
    get openings() {
      return openings;
    },
    close() {
      isOpen = false;
      timer.set(null);
      io.removeListener(`digital-read-${pin}`, read);
    },
  };
}

/**
 * Debounces a contact. A clean contact bounces for a few milliseconds; a dirty one may never stop.
 *
 * `closed` follows a change once it has persisted, which suits position sensing. `steady` is true
 * only after the contact has been closed for the debounce time, and false at the first sign of
 * opening, which suits switching power.
 */
export class Debounce {
  private readonly debounceMs: number;
  private raw: boolean | null = null;
  private rawSinceMs = 0;
  private settled: boolean | null = null;

  constructor(debounceMs: number) {
    this.debounceMs = debounceMs;
  }

  /** Records the pin's state. Returns whether it has changed. */
  read(closed: boolean, nowMs: number): boolean {
    this.settle(nowMs);
    if (closed === this.raw) return false;
    // The first reading is accepted immediately, because there is no earlier state.
    if (this.raw === null) this.settled = closed;
    this.raw = closed;
    this.rawSinceMs = nowMs;
    return true;
  }

  /** Null until the first reading. */
  closed(nowMs: number): boolean | null {
    this.settle(nowMs);
    return this.settled;
  }

  steady(nowMs: number): boolean {
    return this.raw === true && nowMs - this.rawSinceMs >= this.debounceMs;
  }

  /** When `closed` or `steady` may change without another reading; null for never. */
  nextMs(nowMs: number): number | null {
    if (this.raw === null) return null;
    const dueMs = this.rawSinceMs + this.debounceMs;
    return nowMs < dueMs ? dueMs : null;
  }

  private settle(nowMs: number): void {
    if (this.raw !== null && nowMs - this.rawSinceMs >= this.debounceMs) this.settled = this.raw;
  }
}
