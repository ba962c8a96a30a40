/** Applies the impairments to each received copy of a frame: loss, corruption, delay, duplication. */

import type { Timeline } from '../../src/radio/timeline.ts';
import type { AirPorts, DecisionSource, FrameFault } from './decisions.ts';
import type { Burst } from './impairments.ts';
import { type Impairments, isCalm } from './impairments.ts';
import type { AirListener, Transmission } from './transmission.ts';

interface CopyDeliveryOptions extends AirPorts {
  readonly impairments: Impairments;
}

export class CopyDelivery {
  impairments: Impairments;
  private readonly stations: number;
  private readonly timeline: Timeline;
  private readonly decisions: DecisionSource;
  private readonly listener: AirListener;
  private burst: BurstLinks | null = null;
  /** By station: bytes that its modem holds back until the next frame. */
  private readonly held: (Uint8Array | null)[];
  private heldCount = 0;

  constructor({ stations, timeline, decisions, listener, impairments }: CopyDeliveryOptions) {
    this.stations = stations;
    this.timeline = timeline;
    this.decisions = decisions;
    this.listener = listener;
    this.impairments = impairments;
    this.held = Array.from({ length: stations }, () => null);
  }

  /** Whether copies may bypass `deliver` and go straight to the listener. */
  canBypass(): boolean {
    return this.heldCount === 0 && isCalm(this.impairments);
  }

  /** Delivers one copy to its receiver, subject to the impairments. */
  deliver(to: number, transmission: Transmission): void {
    const { impairments } = this;
    if (this.occurs('lose', transmission, to, this.lossOf(transmission, to))) {
      this.listener.onLost(to, transmission, 'struck');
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
      this.hold(to, bytes);
      this.listener.onLost(to, transmission, 'merged');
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
    this.burst ??= new BurstLinks(this.stations);
    const link = transmission.from * this.stations + to;
    const fraction = this.decisions.fraction('burst', transmission, to);
    return 1 - (1 - loss) * (1 - this.burst.lossOfNext(link, burst, fraction));
  }

  private damaged(to: number, transmission: Transmission): Uint8Array {
    const { cuts, flips } = this.impairments;
    let { bytes } = transmission;
    if (this.occurs('cut', transmission, to, cuts)) {
      bytes = cutShort(bytes, this.decisions.fraction('cut', transmission, to));
    }
    if (this.occurs('flip', transmission, to, flips)) {
      bytes = flipBit(bytes, this.decisions.fraction('flip', transmission, to));
    }
    return bytes;
  }

  private hear(to: number, bytes: Uint8Array, transmission: Transmission): void {
    const held = this.held[to]!;
    if (held === null) {
      this.listener.onHear(to, bytes, transmission);
      return;
    }
    this.forget(to);
    this.listener.onHear(to, concatFrames(held, bytes), transmission);
  }

  private hearLater(
    to: number,
    bytes: Uint8Array,
    transmission: Transmission,
    purpose: 'double' | 'delay',
  ): void {
    const lateMs = this.decisions.fraction(purpose, transmission, to) * this.impairments.lateMs;
    const { timeline } = this;
    timeline.at(timeline.nowMs + lateMs, () => this.hear(to, bytes, transmission));
  }

  private hold(to: number, bytes: Uint8Array): void {
    this.held[to] = bytes;
    this.heldCount += 1;
  }

  private occurs(
    frameFault: FrameFault,
    transmission: Transmission,
    to: number,
    probability: number,
  ): boolean {
    return probability > 0 && this.decisions.occurs(frameFault, transmission, to, probability);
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

/** Joins two frames, as a modem without framing does when it misses the gap between them. */
function concatFrames(first: Uint8Array, second: Uint8Array): Uint8Array {
  const glued = new Uint8Array(first.length + second.length);
  glued.set(first);
  glued.set(second, first.length);
  return glued;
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
