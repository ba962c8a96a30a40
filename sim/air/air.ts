/**
 * The simulated radio medium. It moves opaque bytes between numbered stations as a radio with the
 * given profile would, including losses and corruption.
 *
 * Without impairments, a single scheduled event delivers a frame to all its receivers.
 */

import type { RadioProfile, SwitchedProfile } from '../../src/radio/profile.ts';
import { Channel } from './channel.ts';
import { CopyDelivery } from './copies.ts';
import type { AirPorts } from './decisions.ts';
import { CALM, type Impairments } from './impairments.ts';
import { LINK, Links } from './links.ts';
import { Stalls } from './stalls.ts';
import type { Sending, Transmission } from './transmission.ts';

interface AirOptions extends AirPorts {
  readonly profile: RadioProfile;
  readonly impairments?: Partial<Impairments>;
}

/** A limited network drops frames beyond this backlog, as Mosquitto does by default. */
const MAX_QUEUED_FRAMES = 1000;

export class Air {
  private readonly options: AirOptions;
  private readonly links: Links;
  private readonly copies: CopyDelivery;
  /** Null on a switched medium, where links are independent. */
  private readonly channel: Channel | null;
  readonly stalls: Stalls | null;
  /** By station: when its latest frame arrives on a switched medium. */
  private readonly arrivalsMs: Float64Array;
  private sent = 0;
  /** When a limited network will have forwarded all queued frames. */
  private drainedAtMs = 0;
  /** Extra delay for every frame. */
  slowMs = 0;

  constructor(given: AirOptions) {
    const { profile, stations, listener } = given;
    const options: AirOptions = {
      ...given,
      listener: {
        onHear: (to, bytes, transmission) => this.hear(to, bytes, transmission),
        onLost: (to, transmission, reason) => listener.onLost(to, transmission, reason),
        onUnsent: (from, bytes, reason) => listener.onUnsent(from, bytes, reason),
      },
    };
    const links = new Links(stations, profile.receivedDbm, profile.sensitivityDbm);
    const copies = new CopyDelivery(options, { ...CALM, ...options.impairments });
    this.options = given;
    this.links = links;
    this.copies = copies;
    this.channel =
      profile.medium === 'shared' ? new Channel({ ...options, profile, links, copies }) : null;
    const pattern = profile.medium === 'switched' ? profile.stalls : null;
    this.stalls = pattern ? new Stalls({ ...options, pattern }) : null;
    this.arrivalsMs = new Float64Array(stations);
  }

  /** May be changed or replaced at any time, and applies to all copies that arrive afterwards. */
  get impairments(): Impairments {
    return this.copies.impairments;
  }

  set impairments(impairments: Impairments) {
    this.copies.impairments = impairments;
  }

  /** Hands a frame to the station's modem. The caller must not modify `bytes` afterwards. */
  send(from: number, bytes: Uint8Array): void {
    this.check(from);
    const { channel, stalls } = this;
    const { profile, listener } = this.options;
    if (bytes.length > profile.mtuBytes) {
      listener.onUnsent(from, bytes, 'too-long');
      return;
    }
    const number = this.sent++;
    const sending: Sending = { number, from, bytes, startMs: Number.NaN, endMs: Number.NaN };
    if (profile.medium === 'shared') channel?.send(sending);
    else if (stalls?.isStalled(from))
      stalls.hold(from, {
        release: () => this.forward(sending, profile),
        drop: () => listener.onUnsent(from, bytes, 'power-off'),
      });
    else this.forward(sending, profile);
  }

  /** Cuts or restores a directed link. A cut link carries no interference either. */
  setLink(from: number, to: number, up: boolean): void {
    this.check(from);
    this.check(to);
    this.links.setLink(from, to, up);
  }

  /** Whether `to` can hear `from` at all. */
  reaches(from: number, to: number): boolean {
    return this.links.states[from * this.options.stations + to] === LINK.up;
  }

  /** Sets the gain of a directed link: 0 is the profile's power, -Infinity is out of range. */
  setGain(from: number, to: number, gainDb: number): void {
    this.check(from);
    this.check(to);
    this.links.setGain(from, to, gainDb);
  }

  /**
   * The station loses power. Its transmission breaks off, its modem's queue is lost, and it misses
   * the frames now on the air. It may send again immediately, as after a restart.
   */
  stationDown(station: number): void {
    this.check(station);
    this.copies.forget(station);
    this.stalls?.forget(station);
    this.channel?.stationDown(station);
  }

  /** Uses up the station's air time for the current window, if the radio has a duty cycle. */
  exhaustDutyCycle(station: number): void {
    this.check(station);
    this.channel?.dutyCycle?.exhaust(station, this.options.timeline.nowMs);
  }

  /** Restores the station's full air-time budget. */
  refillDutyCycle(station: number): void {
    this.check(station);
    this.channel?.dutyCycle?.refill(station, this.options.timeline.nowMs);
  }

  /** Sends over a switched medium. All receivers get the frame at once, as from a broker. */
  private forward(sending: Sending, { hopMs, jitterMs, copiesPerSecond }: SwitchedProfile): void {
    const { arrivalsMs } = this;
    const { timeline } = this.options;
    const { from } = sending;
    sending.startMs = timeline.nowMs;
    sending.endMs = timeline.nowMs;
    let atMs = timeline.nowMs + hopMs;
    if (copiesPerSecond) {
      const frameMs = (1000 * (this.options.stations - 1)) / copiesPerSecond;
      if (this.drainedAtMs - timeline.nowMs >= MAX_QUEUED_FRAMES * frameMs) {
        this.options.listener.onUnsent(from, sending.bytes, 'queue-full');
        return;
      }
      this.drainedAtMs = Math.max(this.drainedAtMs, timeline.nowMs) + frameMs;
      atMs = this.drainedAtMs + hopMs;
    }
    if (jitterMs) {
      // Cubed, because most frames are quick and a few need retries.
      const fraction = this.options.decisions.fraction('jitter', sending, from);
      atMs = Math.max(atMs + jitterMs * fraction * fraction * fraction, arrivalsMs[from]!);
      arrivalsMs[from] = atMs;
    }
    timeline.at(atMs, () => this.deliver(sending));
  }

  private hear(to: number, bytes: Uint8Array, transmission: Transmission): void {
    if (this.stalls?.isStalled(to))
      this.stalls.hold(to, {
        release: () => this.handOver(to, bytes, transmission),
        drop: () => this.options.listener.onLost(to, transmission, 'deaf'),
      });
    else this.handOver(to, bytes, transmission);
  }

  private handOver(to: number, bytes: Uint8Array, transmission: Transmission): void {
    const { slowMs } = this;
    const { timeline, listener } = this.options;
    if (slowMs === 0) listener.onHear(to, bytes, transmission);
    else timeline.at(timeline.nowMs + slowMs, () => listener.onHear(to, bytes, transmission));
  }

  private deliver(transmission: Transmission): void {
    const { copies } = this;
    const { listener, stations } = this.options;
    const { states } = this.links;
    const { from, bytes } = transmission;
    const first = from * stations;
    const isSafe = copies.canBypass();
    for (let to = 0; to < stations; to += 1) {
      if (to === from) continue;
      const state = states[first + to];
      if (state === LINK.up) {
        if (isSafe) this.hear(to, bytes, transmission);
        else copies.deliver(to, transmission);
      } else listener.onLost(to, transmission, state === LINK.cut ? 'cut' : 'faded');
    }
  }

  /** An out-of-range number would silently index another link. */
  private check(station: number): void {
    if (!(Number.isInteger(station) && station >= 0 && station < this.options.stations)) {
      throw new RangeError(
        `station ${station} does not exist: the stations are numbered 0 to ${this.options.stations - 1}`,
      );
    }
  }
}
