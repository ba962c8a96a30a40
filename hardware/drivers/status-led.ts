/**
 * A status LED, driven directly through the IO plugin.
 *
 * johnny-five's Led is not used: on a pin without PWM its `isAnode` throws at the first on(), and
 * its blinking uses the system clock and continues after the board is gone.
 */

import type { TimePorts } from '../../src/runtime/ports.ts';
import type { LedBoard } from '../board/board.ts';
import type { LiveBoard } from '../link/board-link.ts';
import { devicePin, levelValue } from '../link/pins.ts';
import { type LedPattern, ledAt } from './led-patterns.ts';

export interface StatusLed {
  /** Showing the current pattern again does not restart it. */
  show(pattern: LedPattern): void;
  /** Turns the LED off. */
  close(): void;
}

export function openStatusLed(
  { io }: Pick<LiveBoard, 'io'>,
  { pin, lit }: LedBoard,
  { clock, makeTimer }: TimePorts,
): StatusLed {
  const number = devicePin(pin);
  const litValue = levelValue(lit);
  let shown: LedPattern = 'dark';
  let sinceMs = clock.nowMs();
  let isLit = false;

  const write = (on: boolean): void => {
    isLit = on;
    io.digitalWrite(number, on ? litValue : 1 - litValue);
  };
  const timer = makeTimer(update);
  function update(): void {
    const nowMs = clock.nowMs();
    const now = ledAt(shown, nowMs - sinceMs);
    if (now.lit !== isLit) write(now.lit);
    timer.set(now.forMs === null ? null : nowMs + now.forMs);
  }

  io.pinMode(number, io.MODES.OUTPUT);
  write(false);

  return {
    show(pattern) {
      if (pattern === shown) return;
      shown = pattern;
      sinceMs = clock.nowMs();
      update();
    },
    close() {
      timer.set(null);
      write(false);
    },
  };
}
