/**
 * A debounced contact on a digital pin: a dock contact, a pad contact or a relay's feedback.
 *
 * johnny-five's Switch and Button report an edge only after a quiet period, so they never report a
 * contact that chatters continuously. This driver gets every edge from the IO plugin and debounces
 * on the injected clock (debounce.ts).
 */

import type { Clock, Timer } from '../../src/runtime/ports.ts';
import type { ContactBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import { devicePin, levelValue } from '../link/pins.ts';
import { Debounce } from './debounce.ts';

export interface DriverPorts {
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
}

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
  { clock, makeTimer }: DriverPorts,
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
