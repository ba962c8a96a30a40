/**
 * A virtual radio channel for real firmware. Each station's computer writes bytes, its emulated
 * module turns them into packets, and the simulator's air carries the packets on the given
 * timeline.
 *
 * The ether is independent of ptys. port.ts connects the two.
 */

import type { SharedProfile } from '../../../src/radio/profile.ts';
import type { Timeline } from '../../../src/radio/timeline.ts';
import { Air } from '../../air/air.ts';
import type { DecisionSource } from '../../air/decisions.ts';
import type { Impairments } from '../../air/impairments.ts';
import type { LossReason, Transmission, UnsentReason } from '../../air/transmission.ts';
import { hashOfText, RandomStream } from '../../world/random-stream.ts';
import { type ModulePorts, moduleAir, type Packet, type RadioModule } from './module.ts';
import type { Family } from './modules/make.ts';
import { JAM_GAIN_DB, MAX_JAM_MS, noiseBurst, noiseBytes } from './noise.ts';
import { Station } from './station.ts';

/** During a jam, a receiver without a checksum outputs noise at this interval. */
const NOISE_EVERY_MS = 100;

/** An event on the channel. Stations are numbered from 0. */
export type EtherEvent =
  | {
      readonly event: 'frame';
      readonly from: number;
      readonly bytes: number;
      readonly airMs: number;
      /** At least one receiver lost the frame to a collision. */
      readonly collision: boolean;
    }
  | {
      readonly event: 'lost';
      readonly from: number;
      readonly to: number;
      readonly reason: LossReason;
    }
  | { readonly event: 'unsent'; readonly from: number; readonly reason: UnsentReason }
  | { readonly event: 'jam'; readonly on: boolean };

interface EtherOptions {
  readonly profile: SharedProfile;
  readonly family: Family;
  readonly stations: number;
  readonly timeline: Timeline;
  /** Seeds all randomness: losses, corruption, back-offs and noise. */
  readonly seed: number;
  readonly makeModule: (ports: ModulePorts, station: number) => RadioModule;
  readonly impairments?: Partial<Impairments>;
  readonly toHost: (station: number, bytes: Uint8Array) => void;
  readonly onEvent?: (event: EtherEvent) => void;
}

export class Ether {
  private readonly options: EtherOptions;
  private readonly air: Air;
  private readonly stations: readonly Station[];
  private readonly tally = emptyTally();
  private readonly noise: RandomStream;
  private readonly startMs: number;
  /** Maps bytes back to their packet. The air preserves the identity of the array. */
  private readonly packets = new WeakMap<Uint8Array, Packet>();
  /** Links cut by command, as `from to`. */
  private readonly cuts = new Set<string>();
  /** The number of the last transmission that lost a copy to a collision. */
  private collided = -1;
  private jamUntilMs = Number.NEGATIVE_INFINITY;
  private jams = 0;

  constructor(options: EtherOptions) {
    const { family, profile, stations, timeline, seed, impairments } = options;
    this.options = options;
    this.startMs = timeline.nowMs;
    this.noise = new RandomStream(seed, 'noise');
    const air = new Air({
      profile: moduleAir(profile, family === 'transparent'),
      stations: stations + 1,
      timeline,
      decisions: hashedDecisions(seed),
      listener: {
        onHear: (to, bytes, transmission) => this.onHear(to, bytes, transmission),
        onLost: (to, transmission, reason) => this.onLost(to, transmission, reason),
        onUnsent: (from, bytes, reason) => this.onUnsent(from, bytes, reason),
      },
      ...(impairments && { impairments }),
    });
    this.air = air;
    // The last station is the jammer (noise.ts).
    for (let other = 0; other < stations; other += 1) {
      air.setGain(stations, other, JAM_GAIN_DB);
      air.setLink(other, stations, false);
    }
    this.stations = Array.from({ length: stations }, (_, station) => this.makeStation(station));
    this.link();
  }

  /** Delivers bytes that a station's computer has written. */
  onBytesFromHost(station: number, bytes: Uint8Array): void {
    this.at(station).onBytesFromHost(bytes);
  }

  /** Sets the baud rate of a computer's port. Null means unknown, and is treated as correct. */
  setHostBaud(station: number, baud: number | null): void {
    this.at(station).hostBaud = baud;
  }

  /** Whether the computer's baud rate matches the module's, or is unknown. */
  hasRightBaud(station: number): boolean {
    const { hostBaud, module } = this.at(station);
    return hostBaud === null || hostBaud === module.baud;
  }

  /** Powers the module on. */
  plug(station: number): void {
    this.at(station).plug();
    this.link();
  }

  /** Powers the module off, which aborts its transmission. */
  unplug(station: number): void {
    this.at(station).unplug();
    this.air.stationDown(station);
    this.link();
  }

  /** Jams all reception for this long, at most MAX_JAM_MS. It replaces any current jam. */
  jam(forMs: number): void {
    const { timeline, onEvent, profile, stations: jammer } = this.options;
    const lengthMs = Math.min(forMs, MAX_JAM_MS);
    this.jams += 1;
    const { jams } = this;
    this.jamUntilMs = timeline.nowMs + lengthMs;
    this.air.stationDown(jammer);
    // A jammer ignores duty-cycle limits.
    this.air.refillDutyCycle(jammer);
    this.air.send(jammer, new Uint8Array(noiseBytes(profile, lengthMs)));
    onEvent?.({ event: 'jam', on: true });
    this.deliverNoise(jams);
    timeline.at(this.jamUntilMs, () => {
      if (this.jams !== jams) return;
      this.air.stationDown(jammer);
      onEvent?.({ event: 'jam', on: false });
    });
  }

  /** Changes the given loss and corruption rates, and keeps the others. */
  setImpairments(impairments: Partial<Impairments>): void {
    this.air.impairments = { ...this.air.impairments, ...impairments };
  }

  /** Two stations no longer hear each other, in both directions. */
  cut(one: number, other: number): void {
    this.at(one);
    this.at(other);
    this.cuts.add(`${one} ${other}`).add(`${other} ${one}`);
    this.link();
  }

  /** Restores all links that were cut by command. */
  heal(): void {
    this.cuts.clear();
    this.link();
  }

  statistics(): Statistics {
    const { tally } = this;
    const elapsedMs = this.options.timeline.nowMs - this.startMs;
    const airShare = elapsedMs > 0 ? tally.airMs / elapsedMs : 0;
    return { elapsedMs, ...tally, lost: { ...tally.lost }, unsent: { ...tally.unsent }, airShare };
  }

  private at(station: number): Station {
    const found = this.stations[station];
    if (found === undefined) throw new RangeError(`unknown station ${station}`);
    return found;
  }

  private makeStation(station: number): Station {
    const { timeline, profile, makeModule, toHost } = this.options;
    return new Station({
      timeline,
      profile,
      makeModule: (ports) => makeModule(ports, station),
      toHost: (bytes) => toHost(station, bytes),
      transmit: (packet) => {
        this.packets.set(packet.bytes, packet);
        this.air.send(station, packet.bytes);
      },
      retuned: () => this.link(),
      onOverrun: (bytes) => {
        this.tally.overrunBytes += bytes;
      },
    });
  }

  /** Links every pair of plugged-in modules with the same tuning, unless the link was cut. */
  private link(): void {
    this.stations.forEach((one, from) => {
      this.stations.forEach((other, to) => {
        if (from === to) return;
        const isTunedAlike = one.module.tuning === other.module.tuning;
        const isUp = one.isPlugged && other.isPlugged && isTunedAlike;
        this.air.setLink(from, to, isUp && !this.cuts.has(`${from} ${to}`));
      });
    });
  }

  /** Delivers noise bursts to the modules while the jam lasts. */
  private deliverNoise(jam: number): void {
    const { timeline } = this.options;
    if (this.jams !== jam || timeline.nowMs >= this.jamUntilMs) return;
    for (const { isPlugged, module } of this.stations) {
      const burst = noiseBurst(this.noise);
      if (isPlugged) module.onNoise(burst);
    }
    timeline.at(timeline.nowMs + NOISE_EVERY_MS, () => this.deliverNoise(jam));
  }

  private onHear(to: number, bytes: Uint8Array, transmission: Transmission): void {
    const packet = this.packets.get(transmission.bytes);
    const station = this.stations[to];
    if (packet === undefined || station === undefined || !station.isPlugged) return;
    this.tally.heard += 1;
    station.module.onHear(bytes, packet, this.options.profile.receivedDbm);
  }

  /**
   * Links to the jammer are cut, so every transmission's last loss is at the jammer. The ether uses
   * that loss to detect the end of the transmission.
   */
  private onLost(to: number, transmission: Transmission, reason: LossReason): void {
    const { stations, onEvent } = this.options;
    const { from, number } = transmission;
    if (from === stations) return; // the jammer's own noise
    if (to === stations) {
      this.onOver(transmission);
      return;
    }
    if (!this.stations[to]!.isPlugged) return;
    if (reason === 'collision') this.collided = number;
    this.tally.lost[reason] = (this.tally.lost[reason] ?? 0) + 1;
    if (reason !== 'cut') onEvent?.({ event: 'lost', from, to, reason });
  }

  private onOver({ from, number, bytes, startMs, endMs }: Transmission): void {
    const airMs = endMs - startMs;
    const collision = this.collided === number;
    this.tally.frames += 1;
    this.tally.bytes += bytes.length;
    this.tally.airMs += airMs;
    if (collision) this.tally.collisions += 1;
    this.options.onEvent?.({ event: 'frame', from, bytes: bytes.length, airMs, collision });
    const packet = this.packets.get(bytes);
    const station = this.stations[from]!;
    if (packet !== undefined && station.isPlugged) station.module.onOver(packet);
  }

  private onUnsent(from: number, bytes: Uint8Array, reason: UnsentReason): void {
    const packet = this.packets.get(bytes);
    const station = this.stations[from];
    if (packet === undefined || station === undefined) return;
    this.tally.unsent[reason] = (this.tally.unsent[reason] ?? 0) + 1;
    this.options.onEvent?.({ event: 'unsent', from, reason });
    if (station.isPlugged) station.module.onUnsent(packet, reason);
  }
}

/** Decides delivery outcomes by hashing the seed and the subject of each decision. */
function hashedDecisions(seed: number): DecisionSource {
  const fraction: DecisionSource['fraction'] = (purpose, { number }, to) =>
    hashOfText(seed, `${purpose} ${number} ${to}`) / 2 ** 32;
  return {
    fraction,
    occurs: (fault, transmission, to, probability) =>
      fraction(`whether ${fault}`, transmission, to) < probability,
  };
}

/** Traffic statistics of the ether. */
export interface Statistics {
  /** The time since the ether started. */
  readonly elapsedMs: number;
  /** Transmitted packets, and their total size. */
  readonly frames: number;
  readonly bytes: number;
  /** Packets that at least one receiver lost to a collision. */
  readonly collisions: number;
  /** Copies received. */
  readonly heard: number;
  /** Copies lost, by reason. */
  readonly lost: Readonly<Partial<Record<LossReason, number>>>;
  /** Packets dropped before transmission, by reason. */
  readonly unsent: Readonly<Partial<Record<UnsentReason, number>>>;
  /** Bytes lost to UART buffer overruns. */
  readonly overrunBytes: number;
  /** The total air time, and its share of the elapsed time. Overlaps can push the share above 1. */
  readonly airMs: number;
  readonly airShare: number;
}

/** The figures that are counted, as opposed to derived from the time. */
function emptyTally() {
  const lost: Partial<Record<LossReason, number>> = {};
  const unsent: Partial<Record<UnsentReason, number>> = {};
  return { frames: 0, bytes: 0, collisions: 0, heard: 0, lost, unsent, overrunBytes: 0, airMs: 0 };
}
