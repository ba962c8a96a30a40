/** The dead-man switch of Roost's firmware, as hardware/link/dead-man-frames.ts describes it. */

import { FIRMATA } from '../../../hardware/link/frames.ts';
import type { Clock, Timer } from '../../../src/runtime/ports.ts';

export interface TimePorts {
  readonly clock: Clock;
  makeTimer(fire: () => void): Timer;
}

interface DeadManPorts extends TimePorts {
  put(pin: number, value: number): void;
  sendSysex(data: readonly number[]): void;
}

const [ARM, GRANT, QUERY] = [1, 2, 3];

/** Firmata sends a number as two bytes of seven bits, the low one first. */
export function toSevenBits(value: number): [low: number, high: number] {
  return [value & 0x7f, (value >> 7) & 0x7f];
}

export class DeadMan {
  private readonly ports: DeadManPorts;
  private readonly resetCause: number;
  private readonly timer: Timer;
  private readonly safe = new Map<number, number>();
  private timeoutMs = 0;
  private grantedUntilMs: number | null = null;
  private isTripped = false;
  private trips = 0;
  private beat = 0;

  constructor(ports: DeadManPorts, resetCause: number) {
    this.ports = ports;
    this.resetCause = resetCause;
    this.timer = ports.makeTimer(() => this.trip());
  }

  guards(pin: number): boolean {
    return this.safe.has(pin);
  }

  refuses(pin: number, value: number): boolean {
    return this.guards(pin) && value !== this.safe.get(pin) && this.grantedUntilMs === null;
  }

  obey([command, first = 0, second = 0, third = 0, fourth = 0]: readonly number[]): void {
    if (command === ARM) {
      this.safe.set(first, second);
      this.timeoutMs = third | (fourth << 7);
      this.ports.put(first, second);
    } else if (command === GRANT)
      this.grant(first, Math.min(second | (third << 7), this.timeoutMs));
    else if (command === QUERY) this.sendState();
  }

  revoke(): void {
    this.end();
    this.grantedUntilMs = null;
    for (const [pin, safe] of this.safe) this.ports.put(pin, safe);
  }

  end(): void {
    this.timer.set(null);
  }

  private grant(beat: number, forMs: number): void {
    this.beat = beat;
    this.isTripped = false;
    this.grantedUntilMs = this.ports.clock.nowMs() + forMs;
    if (forMs === 0) this.revoke();
    else this.timer.set(this.grantedUntilMs);
  }

  private trip(): void {
    this.revoke();
    this.isTripped = true;
    this.trips += 1;
    this.sendState();
  }

  private sendState(): void {
    const { grantedUntilMs, safe, ports } = this;
    const isGranted = grantedUntilMs !== null;
    const flags = (safe.size > 0 ? 1 : 0) | (this.isTripped ? 2 : 0) | (isGranted ? 4 : 0);
    const leftMs = isGranted ? Math.ceil(grantedUntilMs - ports.clock.nowMs()) : 0;
    ports.sendSysex([
      ...[FIRMATA.roost, QUERY, flags, this.beat, ...toSevenBits(leftMs)],
      ...[...toSevenBits(this.trips), this.resetCause, safe.size, ...toSevenBits(this.timeoutMs)],
    ]);
  }
}
