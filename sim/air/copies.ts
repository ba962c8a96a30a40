/** Applies the impairments to each received copy of a frame: loss, corruption, delay, duplication. */

import type { AirPorts, FrameFault } from './decisions.ts';
import { type Burst, type Impairments, isCalm } from './impairments.ts';
import type { Transmission } from './transmission.ts';

export class CopyDelivery {
  impairments: Impairments;
  private readonly ports: AirPorts;
  private burst: BurstLinks | null = null;
  /** By station: bytes that its modem holds back until the next frame. */
  private readonly held: (Uint8Array | null)[];
  private heldCount = 0;

  constructor(ports: AirPorts, impairments: Impairments) {
    this.ports = ports;
    this.impairments = impairments;
    this.held = Array.from({ length: ports.stations }, () => null);
  }

  /** Whether copies may bypass `deliver` and go straight to the listener. */
  canBypass(): boolean {
    return this.heldCount === 0 && isCalm(this.impairments);
  }

  /** Delivers one copy to its receiver, subject to the impairments. */
  deliver(to: number, transmission: Transmission): void {
    const { impairments } = this;
    if (this.occurs('lose', transmission, to, this.lossOf(transmission, to))) {
      this.ports.listener.onLost(to, transmission, 'struck');
      return;
    }
    if (this.occurs('double', transmission, to, impairments.duplication)) {
      this.hearLater(to, transmission.bytes, transmission, 'double');
    }
    const bytes = this.damaged(to, transmission);
    if (this.occurs('delay', transmission, to, impairments.late)) {
      this.hearLater(to, bytes, transmission, 'delay');
      return;
    }
    const mayHold = this.held[to] === null;
    if (mayHold && this.occurs('merge', transmission, to, impairments.merges)) {
      this.held[to] = bytes;
      this.heldCount += 1;
      this.ports.listener.onLost(to, transmission, 'merged');
      return;
    }
    this.hear(to, bytes, transmission);
  }

  /** Drops the bytes that the station's modem has held back. */
  forget(station: number): void {
    if (this.held[station] !== null) this.heldCount -= 1;
    this.held[station] = null;
  }

  private lossOf(transmission: Transmission, to: number): number {
    const { loss, burst } = this.impairments;
    if (burst === null) return loss;
    this.burst ??= new BurstLinks(this.ports.stations);
    const link = transmission.from * this.ports.stations + to;
    const fraction = this.ports.decisions.fraction('burst', transmission, to);
    return 1 - (1 - loss) * (1 - this.burst.lossOfNext(link, burst, fraction));
  }

  private damaged(to: number, transmission: Transmission): Uint8Array {
    const { cuts, flips } = this.impairments;
    let { bytes } = transmission;
    if (this.occurs('cut', transmission, to, cuts)) {
      bytes = cutShort(bytes, this.ports.decisions.fraction('cut', transmission, to));
    }
    if (this.occurs('flip', transmission, to, flips)) {
      bytes = flipBit(bytes, this.ports.decisions.fraction('flip', transmission, to));
    }
    return bytes;
  }

  private hear(to: number, bytes: Uint8Array, transmission: Transmission): void {
    const held = this.held[to]!;
    this.forget(to);
    // A modem without framing joins two frames when it misses the gap between them.
    this.ports.listener.onHear(
      to,
      held ? Uint8Array.from([...held, ...bytes]) : bytes,
      transmission,
    );
  }

  private hearLater(
    to: number,
    bytes: Uint8Array,
    transmission: Transmission,
    purpose: 'double' | 'delay',
  ): void {
    const lateMs =
      this.ports.decisions.fraction(purpose, transmission, to) * this.impairments.lateMs;
    const { timeline } = this.ports;
    timeline.at(timeline.nowMs + lateMs, () => this.hear(to, bytes, transmission));
  }

  private occurs(
    frameFault: FrameFault,
    transmission: Transmission,
    to: number,
    probability: number,
  ): boolean {
    return (
      probability > 0 && this.ports.decisions.occurs(frameFault, transmission, to, probability)
    );
  }
}

/** A copy with one bit inverted, selected by `fraction` in [0, 1). Empty input stays empty. */
function flipBit(bytes: Uint8Array, fraction: number): Uint8Array {
  const damaged = bytes.slice();
  const bit = Math.floor(fraction * bytes.length * 8);
  if (bit < bytes.length * 8) damaged[bit >> 3]! ^= 1 << (bit & 7);
  return damaged;
}

/** A prefix that lacks at least one byte, as after losing the signal mid-frame. */
function cutShort(bytes: Uint8Array, fraction: number): Uint8Array {
  return bytes.slice(0, Math.floor(fraction * bytes.length));
}

/**
 * The burst state of every directed link: good or bad, updated per frame.
 */
export class BurstLinks {
  /** 1 for a bad link, indexed by `sender * stations + receiver`. All links start good. */
  private readonly bad: Uint8Array;

  constructor(stations: number) {
    this.bad = new Uint8Array(stations * stations);
  }

  /**
   * Advances the link's state and returns the probability that it loses its next frame. `fraction`
   * is the random draw for the transition, in [0, 1).
   */
  lossOfNext(link: number, burst: Burst, fraction: number): number {
    const wasBad = this.bad[link] === 1;
    const turns = fraction < (wasBad ? burst.end : burst.begin);
    const isBad = wasBad !== turns;
    this.bad[link] = isBad ? 1 : 0;
    return isBad ? burst.loss : 0;
  }
}
