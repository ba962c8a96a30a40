/**
 * Decides for each receiver which of several overlapping transmissions it gets.
 *
 * A receiver locks on to the first frame whose start it hears, and switches to a stronger one only
 * during the preamble. (A module has one demodulator; ns-3's LrWpanPhy never switches, and
 * LoRaSim's gateways never lock.) The frame is received if it always exceeds the sum of all other
 * signals, in milliwatts, by the capture ratio. A station that transmits during any part of the
 * frame misses it.
 */
import { LINK, type Links } from './links.ts';
import type { LossReason, Transmission } from './transmission.ts';

/** The outcome of a frame at one receiver, in `Flight.marks`. The first three are link states. */
export const MARK = {
  heard: LINK.up,
  cut: LINK.cut,
  faded: LINK.faded,
  deaf: 3,
  collision: 4,
  broken: 5,
  overrun: 6,
  /** Delivered later than to the other receivers. */
  later: 7,
  /** The sender itself. */
  self: 8,
} as const;

/** The reason that a mark stands for; null for those that are no loss. */
export const MARK_REASONS: readonly (LossReason | null)[] = [
  null,
  'cut',
  'faded',
  'deaf',
  'collision',
  'broken',
  'overrun',
  null,
  null,
];

/** A transmission on the air, with its outcome at each station. */
export interface Flight {
  transmission: Transmission;
  /** One of MARK for each station; final after `end` or `breakOff`. */
  readonly marks: Uint8Array;
  /** By station: the peak interference during the frame, in milliwatts. */
  readonly peaksMw: Float64Array;
}

/** The lock of a station that is not receiving. */
const NO_LOCK = -1;

export class Reception {
  private readonly links: Links;
  private readonly stations: number;
  private readonly captureRatio: number;
  private readonly syncMs: number;
  private readonly active: Flight[] = [];
  private readonly spare: Flight[] = [];
  /** Number of the transmission that each station is locked on, or was when it ended. */
  private readonly locks: Float64Array;

  constructor(stations: number, links: Links, captureRatio: number, syncMs: number) {
    this.links = links;
    this.stations = stations;
    this.captureRatio = captureRatio;
    this.syncMs = syncMs;
    this.locks = new Float64Array(stations).fill(NO_LOCK);
  }

  /** All signals together at a station, milliwatts. */
  powerMw(station: number): number {
    let sumMw = 0;
    for (const { transmission } of this.active) {
      sumMw += this.links.powersMw[transmission.from * this.stations + station]!;
    }
    return sumMw;
  }

  begin(transmission: Transmission): Flight {
    const flight = this.take(transmission);
    const { marks } = flight;
    const { from } = transmission;
    const first = from * this.stations;
    marks.set(this.links.states.subarray(first, first + this.stations));
    marks[from] = MARK.self;
    this.forget(from);
    for (const other of this.active) markDeaf(flight, other.transmission.from);
    this.active.push(flight);
    if (this.active.length === 1) this.lockAll(flight);
    else this.overlap(flight);
    return flight;
  }

  /** The frame is over: its marks become final. */
  end(flight: Flight): void {
    this.remove(flight);
    const { marks, peaksMw, transmission } = flight;
    const { states, powersMw } = this.links;
    const { locks, stations, captureRatio } = this;
    const first = transmission.from * stations;
    for (let to = 0; to < stations; to += 1) {
      if (marks[to] !== MARK.heard) continue;
      const state = states[first + to]!;
      if (state !== LINK.up) marks[to] = state;
      else if (
        locks[to] !== transmission.number ||
        powersMw[first + to]! < captureRatio * peaksMw[to]!
      ) {
        marks[to] = MARK.collision;
      }
    }
  }

  /** The sender stops mid-frame: no station gets the frame, and it no longer interferes. */
  breakOff(flight: Flight): void {
    this.remove(flight);
    const { marks } = flight;
    for (let to = 0; to < this.stations; to += 1) {
      if (marks[to] === MARK.heard) marks[to] = MARK.broken;
    }
  }

  /** The station misses all frames now on the air, because it is sending or has lost power. */
  forget(station: number): void {
    this.locks[station] = NO_LOCK;
    for (const flight of this.active) markDeaf(flight, station);
  }

  /** Returns a finished flight to the pool. */
  release(flight: Flight): void {
    this.spare.push(flight);
  }

  private take(transmission: Transmission): Flight {
    const flight = this.spare.pop();
    if (flight === undefined) {
      const { stations } = this;
      const marks = new Uint8Array(stations);
      return { transmission, marks, peaksMw: new Float64Array(stations) };
    }
    flight.transmission = transmission;
    flight.peaksMw.fill(0);
    return flight;
  }

  private remove(flight: Flight): void {
    this.active.splice(this.active.indexOf(flight), 1);
  }

  private lockAll({ marks, transmission }: Flight): void {
    for (let to = 0; to < this.stations; to += 1) {
      if (marks[to] === MARK.heard) this.locks[to] = transmission.number;
    }
  }

  /** A frame begins while others are on the air. Only then can interference rise. */
  private overlap(flight: Flight): void {
    for (let to = 0; to < this.stations; to += 1) {
      const sumMw = this.powerMw(to);
      for (const { transmission, peaksMw } of this.active) {
        const othersMw = sumMw - this.links.powersMw[transmission.from * this.stations + to]!;
        if (othersMw > peaksMw[to]!) peaksMw[to] = othersMw;
      }
      if (flight.marks[to] === MARK.heard && this.locksOn(flight, to, sumMw)) {
        this.locks[to] = flight.transmission.number;
      }
    }
  }

  /** Whether a receiver locks on to a frame that begins now. */
  private locksOn({ transmission }: Flight, to: number, sumMw: number): boolean {
    const lock = this.locks[to];
    const locked = this.active.find((other) => other.transmission.number === lock)?.transmission;
    if (!locked) return true;
    if (transmission.startMs - locked.startMs >= this.syncMs) return false;
    const powerMw = this.links.powersMw[transmission.from * this.stations + to]!;
    return powerMw >= this.captureRatio * (sumMw - powerMw);
  }
}

function markDeaf(flight: Flight, station: number): void {
  if (flight.marks[station] === MARK.heard) flight.marks[station] = MARK.deaf;
}
