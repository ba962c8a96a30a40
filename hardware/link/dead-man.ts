/**
 * Dead-man implementations, which turn outputs off when this process dies, freezes or loses the
 * board: the board's firmware, an external timer fed by pulses, or none.
 */

import type { Clock, TimePorts, Timer } from '../../src/runtime/ports.ts';
import type { DeadMan, DeadManState } from './board-link.ts';
import {
  armChannelFrame,
  armFrame,
  grantFrame,
  MAX_GRANT_MS,
  queryFrame,
  type Sysex,
} from './dead-man-frames.ts';
import { type Guard, nameOf } from './guard.ts';
import type { Io } from './io.ts';
import { devicePin, levelValue } from './pins.ts';

interface FirmwarePorts {
  readonly clock: Clock;
  send(message: Sysex): void;
  /** A grant was revoked, so the guarded outputs are safe. */
  onRevoked(): void;
}

/** The number of different sequence numbers. */
const BEATS = 128;

/** Roost's firmware counts down each grant on the board. */
export class FirmwareDeadMan implements DeadMan {
  readonly kind = 'firmware';
  private readonly timeoutMs: number;
  private readonly ports: FirmwarePorts;
  private readonly guarded = new Set<string>();
  /** The number of guards sent before each grant. A state names the last grant that the board has seen. */
  private readonly guardsAtBeat: number[];
  private beat = 0;
  private grantedUntilMs: number | null = null;
  /** The grant that acknowledged a trip, until a state shows that the board has seen it. */
  private acknowledgedBeat: number | null = null;
  private lastState: DeadManState | null = null;
  private readonly unconfirmed: (() => void)[] = [];

  /** `initialGuards` is the number of outputs that are armed before the first grant. */
  constructor(timeoutMs: number, initialGuards: number, ports: FirmwarePorts) {
    this.timeoutMs = timeoutMs;
    this.ports = ports;
    this.guardsAtBeat = Array<number>(BEATS).fill(initialGuards);
  }

  /** Guards an output. A pin goes to its safe level. */
  arm({ output, safe }: Guard): void {
    this.guarded.add(nameOf(output));
    this.ports.send(
      typeof output === 'number'
        ? armFrame(output, levelValue(safe), this.timeoutMs)
        : armChannelFrame(output, this.timeoutMs),
    );
  }

  grant(forMs: number): void {
    const grantMs = Math.min(forMs, MAX_GRANT_MS);
    this.beat = (this.beat + 1) % BEATS;
    this.guardsAtBeat[this.beat] = this.guarded.size;
    this.grantedUntilMs =
      grantMs > 0 ? this.ports.clock.nowMs() + Math.min(grantMs, this.timeoutMs) : null;
    this.ports.send(grantFrame(this.beat, grantMs));
    if (grantMs <= 0) this.ports.onRevoked();
  }

  hasLapsed(): boolean {
    return this.grantedUntilMs !== null && this.ports.clock.nowMs() >= this.grantedUntilMs;
  }

  acknowledgeTrip(): void {
    this.grant(0);
    this.acknowledgedBeat = this.beat;
  }

  /** A boot loader is silent for a second, so a reset shows only in the lack of an answer. */
  confirm(done: () => void): void {
    this.unconfirmed.push(done);
    this.ports.send(queryFrame());
  }

  /** The listener has been told of a new state, or of the session's end. */
  noteReported(): void {
    for (const done of this.unconfirmed.splice(0)) done();
  }

  state(): DeadManState | null {
    return this.lastState;
  }

  /** Whether the board had every guard that was sent before this state. */
  isArmed({ beat, guardedPins, timeoutMs }: DeadManState): boolean {
    const guards = this.guardsAtBeat[beat]!;
    return guards === 0 || (guardedPins >= guards && timeoutMs === this.timeoutMs);
  }

  /** Records the firmware's state. Returns whether it shows a trip that was not acknowledged yet. */
  update(state: DeadManState): boolean {
    const before = this.lastState;
    this.lastState = state;
    if (before === null) return false;
    if (this.acknowledgedBeat === null)
      return state.trips !== before.trips || (state.tripped && !before.tripped);
    if (this.ageOf(state.beat) > this.ageOf(this.acknowledgedBeat)) return false;
    this.acknowledgedBeat = null;
    // Each grant clears this flag, whereas the count may include the acknowledged trip.
    return state.tripped;
  }

  private ageOf(beat: number): number {
    return (this.beat - beat + BEATS) % BEATS;
  }
}

/** Toggles a pin while a grant lasts. An external timer cuts the power when the pulses stop. */
export class PulseDeadMan implements DeadMan {
  readonly kind = 'pulse';
  private readonly write: (value: number) => void;
  private readonly everyMs: number;
  private readonly clock: Clock;
  private readonly timer: Timer;
  private grantedUntilMs: number | null = null;
  private isBeating = false;
  private level = 0;

  constructor(io: Io, board: { readonly pin: string; readonly everyMs: number }, ports: TimePorts) {
    const pin = devicePin(board.pin);
    this.write = (value) => io.digitalWrite(pin, value);
    this.everyMs = board.everyMs;
    this.clock = ports.clock;
    this.timer = ports.makeTimer(() => this.beat());
    io.pinMode(pin, io.MODES.OUTPUT);
    this.write(0);
  }

  grant(forMs: number): void {
    this.grantedUntilMs = forMs > 0 ? this.clock.nowMs() + forMs : null;
    if (forMs <= 0) this.end();
    else if (!this.isBeating) this.beat();
  }

  hasLapsed(): boolean {
    return this.grantedUntilMs !== null && this.clock.nowMs() >= this.grantedUntilMs;
  }

  acknowledgeTrip(): void {
    this.grant(0);
  }

  confirm(done: () => void): void {
    done();
  }

  state(): null {
    return null;
  }

  end(): void {
    this.timer.set(null);
    if (!this.isBeating) return;
    this.isBeating = false;
    this.level = 0;
    this.write(0);
  }

  private beat(): void {
    const nowMs = this.clock.nowMs();
    if (this.hasLapsed()) {
      this.end();
      return;
    }
    this.isBeating = true;
    this.level = 1 - this.level;
    this.write(this.level);
    this.timer.set(nowMs + this.everyMs);
  }
}

/** For a robot running StandardFirmata: outputs that are on stay on. */
export const NO_DEAD_MAN: DeadMan = {
  kind: 'none',
  grant() {},
  hasLapsed: () => false,
  acknowledgeTrip() {},
  confirm: (done) => done(),
  state: () => null,
};
