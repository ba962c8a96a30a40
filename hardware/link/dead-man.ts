/**
 * Dead-man implementations, which turn outputs off when this process dies, freezes or loses the
 * board: the board's firmware, an external timer fed by pulses, or none.
 */

import type { Clock, Timer } from '../../src/runtime/ports.ts';
import type { DeadMan, DeadManState } from './board-link.ts';
import { grantFrame, MAX_GRANT_MS, type Sysex } from './dead-man-frames.ts';
import type { Io } from './io.ts';
import { devicePin } from './pins.ts';

/** Roost's firmware counts down each grant on the board. */
export class FirmwareDeadMan implements DeadMan {
  readonly kind = 'firmware';
  private readonly send: (message: Sysex) => void;
  private beat = 0;
  private lastState: DeadManState | null = null;

  constructor(send: (message: Sysex) => void) {
    this.send = send;
  }

  grant(forMs: number): void {
    this.beat = (this.beat + 1) & 0x7f;
    this.send(grantFrame(this.beat, Math.min(forMs, MAX_GRANT_MS)));
  }

  state(): DeadManState | null {
    return this.lastState;
  }

  /** Records the firmware's state. Returns whether it shows a new trip. */
  update(state: DeadManState): boolean {
    const before = this.lastState;
    this.lastState = state;
    if (before === null) return false;
    return state.trips !== before.trips || (state.tripped && !before.tripped);
  }
}

interface PulsePorts {
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
}

/** Toggles a pin while a grant lasts. An external timer cuts the power when the pulses stop. */
export class PulseDeadMan implements DeadMan {
  readonly kind = 'pulse';
  private readonly write: (value: number) => void;
  private readonly everyMs: number;
  private readonly clock: Clock;
  private readonly timer: Timer;
  private grantedUntilMs = Number.NEGATIVE_INFINITY;
  private isBeating = false;
  private level = 0;

  constructor(
    io: Io,
    board: { readonly pin: string; readonly everyMs: number },
    ports: PulsePorts,
  ) {
    const pin = devicePin(board.pin);
    this.write = (value) => io.digitalWrite(pin, value);
    this.everyMs = board.everyMs;
    this.clock = ports.clock;
    this.timer = ports.makeTimer(() => this.beat());
    io.pinMode(pin, io.MODES.OUTPUT);
    this.write(0);
  }

  grant(forMs: number): void {
    this.grantedUntilMs = this.clock.nowMs() + forMs;
    if (forMs <= 0) this.rest();
    else if (!this.isBeating) this.beat();
  }

  state(): null {
    return null;
  }

  end(): void {
    this.rest();
  }

  private beat(): void {
    const nowMs = this.clock.nowMs();
    if (nowMs >= this.grantedUntilMs) {
      this.rest();
      return;
    }
    this.isBeating = true;
    this.level = 1 - this.level;
    this.write(this.level);
    this.timer.set(nowMs + this.everyMs);
  }

  private rest(): void {
    this.timer.set(null);
    if (!this.isBeating) return;
    this.isBeating = false;
    this.level = 0;
    this.write(0);
  }
}

/** For a robot running StandardFirmata: outputs that are on stay on. */
export const NO_DEAD_MAN: DeadMan = {
  kind: 'none',
  grant() {},
  state: () => null,
};
