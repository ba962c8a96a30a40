/**
 * The links of one zone. Each link is a separate medium that fails independently. As on a robot, a
 * station sends every frame on all links and receives the first copy.
 */

import { ChannelSchedule } from '../../src/radio/channel-schedule.ts';
import { DuplicateFilter, frameKey } from '../../src/radio/duplicate-filter.ts';
import type { RadioProfile, SharedProfile } from '../../src/radio/profile.ts';
import type { Timeline } from '../../src/radio/timeline.ts';
import { type TransmitOptions, TransmitQueue } from '../../src/radio/transmit.ts';
import { kindIn } from '../../src/wire/frame.ts';
import { Air } from '../air/air.ts';
import type { DecisionSource } from '../air/decisions.ts';
import type { Impairments } from '../air/impairments.ts';
import type { Transmission } from '../air/transmission.ts';

interface NetworkOptions {
  /** One for each link. At most one is a shared channel. */
  readonly profiles: readonly RadioProfile[];
  readonly stations: number;
  readonly timeline: Timeline;
  readonly decisions: DecisionSource;
  readonly onHear: (to: number, bytes: Uint8Array, transmission: Transmission) => void;
  /** A station's radio module has received a frame, even if a network was faster. */
  readonly onChannelFrame: (to: number, bytes: number) => void;
  /** The frame arrived on no link. `to` is null if it was not sent at all. */
  readonly onLost: (from: number, to: number | null, bytes: Uint8Array, reason: string) => void;
}

/** The transmit queue in front of a member's radio module. */
export type TransmitPort = Pick<TransmitQueue, 'send' | 'heard' | 'setReports' | 'wake'>;

type Pacing = Pick<TransmitOptions, 'fraction' | 'reportShare'>;

interface Link {
  readonly air: Air;
  readonly profile: RadioProfile;
  /** By station: the number of active outages. */
  readonly outages: Uint16Array;
  /** The number of active freezes, and the deliveries that wait for their end. */
  freezes: number;
  readonly held: (() => void)[];
}

/** Bounds the table of partly lost frames. The copies of a frame are resolved long before. */
const MAX_PARTLY_LOST = 20_000;

export class Network {
  readonly airs: readonly Air[];
  readonly mtuBytes: number;
  private readonly options: NetworkOptions;
  private readonly links: readonly Link[];
  private readonly shared: { readonly air: Air; readonly profile: SharedProfile } | undefined;
  /** By station; empty with a single link. */
  private readonly filters: DuplicateFilter[];
  /** By station, if there is a shared channel besides other links. */
  private readonly schedules: ChannelSchedule[] = [];
  /** By receiver and frame: on how many links the frame was lost. */
  private readonly losses = new Map<string, number>();

  constructor(options: NetworkOptions) {
    const { profiles, stations } = options;
    this.options = options;
    this.links = profiles.map((profile, index) => this.openLink(profile, index));
    this.airs = this.links.map(({ air }) => air);
    this.mtuBytes = Math.min(...profiles.map(({ mtuBytes }) => mtuBytes));
    [this.shared] = this.links.flatMap(({ air, profile }) =>
      profile.medium === 'shared' ? [{ air, profile }] : [],
    );
    const length = profiles.length > 1 ? stations : 0;
    this.filters = Array.from({ length }, () => new DuplicateFilter(profiles.length));
  }

  private openLink(profile: RadioProfile, index: number): Link {
    const { stations, timeline, decisions } = this.options;
    const air = new Air({
      profile,
      stations,
      timeline,
      decisions: index === 0 ? decisions : (decisions.forLink?.(index) ?? decisions),
      listener: {
        onHear: (to, bytes, transmission) => this.hear(index, to, bytes, transmission),
        onLost: (to, { from, bytes }, reason) => this.lose(from, to, bytes, reason),
        onUnsent: (from, bytes, reason) => this.lose(from, null, bytes, reason),
      },
    });
    return { air, profile, outages: new Uint16Array(stations), freezes: 0, held: [] };
  }

  /** The profile that determines air time: that of the shared channel, or else of the first link. */
  get slowestProfile(): RadioProfile {
    return (this.shared ?? this.links[0]!).profile;
  }

  /** The same impairments apply to all links, but each draws its own losses. */
  get impairments(): Impairments {
    return this.airs[0]!.impairments;
  }

  set impairments(impairments: Impairments) {
    for (const air of this.airs) air.impairments = impairments;
  }

  /** Creates a station's real transmit queue for the shared channel. Null if there is none. */
  makeTransmitQueue(station: number, timeline: Timeline, pacing: Pacing): TransmitPort | null {
    if (!this.shared) return null;
    const { air, profile } = this.shared;
    const queue = new TransmitQueue({
      profile,
      timeline,
      completion: 'computed',
      ...pacing,
      put: (bytes) => air.send(station, bytes),
      // The channel's own `duty-cycle` is an injected fault, for which the member is not to blame.
      onUnsent: (bytes, reason) =>
        this.lose(station, null, bytes, reason === 'duty-cycle' ? 'over-budget' : reason),
    });
    const schedule = this.links.length > 1 ? new ChannelSchedule(profile, false) : null;
    if (schedule) this.schedules[station] = schedule;
    const send = (bytes: Uint8Array): void =>
      queue.send(bytes, { kind: kindIn(bytes), hasSlot: schedule?.isAgreed });
    return {
      heard: (bytes) => queue.heard(bytes),
      setReports: (next) => queue.setReports(next),
      wake: () => queue.wake(),
      send: (bytes) => {
        const atMs = schedule ? schedule.reserve(bytes.length, timeline.nowMs) : timeline.nowMs;
        if (atMs === null) this.lose(station, null, bytes, 'stale');
        else if (atMs === timeline.nowMs) send(bytes);
        else timeline.at(atMs, () => send(bytes));
      },
    };
  }

  /** Sends on all links. The frame for the shared channel passes through `queue`, if given. */
  send(from: number, bytes: Uint8Array, queue: TransmitPort | null): void {
    for (const air of this.airs) {
      if (queue && air === this.shared?.air) queue.send(bytes);
      else air.send(from, bytes);
    }
  }

  /** Whether `to` can hear `from` on any link. */
  reaches(from: number, to: number): boolean {
    return this.links.some(
      ({ air, outages, freezes }) =>
        freezes === 0 && outages[from] === 0 && outages[to] === 0 && air.reaches(from, to),
    );
  }

  /** Cuts or restores the connection from one station to another, on all links. */
  setLink(from: number, to: number, up: boolean): void {
    for (const air of this.airs) air.setLink(from, to, up);
  }

  stationDown(station: number): void {
    for (const air of this.airs) air.stationDown(station);
    if (this.filters.length > 0) this.filters[station] = new DuplicateFilter(this.links.length);
  }

  /** Takes a link down for one station, or for all if it is null. Returns the undo. */
  beginOutage(link: number, station: number | null): () => void {
    const { outages } = this.links[link]!;
    const affected = station === null ? [...outages.keys()] : [station];
    for (const each of affected) outages[each]! += 1;
    return () => {
      for (const each of affected) outages[each]! -= 1;
    };
  }

  /** Holds all deliveries of a link, as a stopped broker does. The undo releases them in order. */
  freeze(index: number): () => void {
    const link = this.links[index]!;
    link.freezes += 1;
    return () => {
      link.freezes -= 1;
      if (link.freezes === 0) for (const deliver of link.held.splice(0)) deliver();
    };
  }

  private hear(index: number, to: number, bytes: Uint8Array, transmission: Transmission): void {
    const { air, outages, freezes, held } = this.links[index]!;
    const { timeline, onHear } = this.options;
    const { from } = transmission;
    if (freezes > 0) held.push(() => this.hear(index, to, bytes, transmission));
    else if (outages[from]! > 0 || outages[to]! > 0) this.lose(from, to, bytes, 'cut');
    else {
      const isShared = air === this.shared?.air;
      if (isShared && bytes === transmission.bytes) this.options.onChannelFrame(to, bytes.length);
      if (this.filters[to]?.isFirstCopy(index, bytes, timeline.nowMs) === false) return;
      this.schedules[to]?.heard(bytes.length, !isShared, timeline.nowMs);
      onHear(to, bytes, transmission);
    }
  }

  private lose(from: number, to: number | null, bytes: Uint8Array, reason: string): void {
    const { links, losses, options } = this;
    if (links.length === 1) {
      options.onLost(from, to, bytes, reason);
      return;
    }
    if (losses.size > MAX_PARTLY_LOST) losses.clear();
    const frame = frameKey(bytes);
    for (const receiver of to === null ? this.filters.keys() : [to]) {
      const key = `${receiver} ${frame}`;
      const count = (losses.get(key) ?? 0) + 1;
      losses.set(key, count % links.length);
      if (count === links.length && receiver !== from)
        options.onLost(from, receiver, bytes, reason);
    }
  }
}
