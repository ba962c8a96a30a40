/**
 * Runs the processes of a textbook algorithm on the same simulated air as Roost's members.
 * Processes can crash, restart without memory, freeze and thaw.
 */

import type { Timing } from '../../../src/protocol/index.ts';
import type { RadioProfile } from '../../../src/radio/profile.ts';
import { frameNameOf } from '../../../src/runtime/frame-name.ts';
import { Air } from '../../air/air.ts';
import type { DecisionSource } from '../../air/decisions.ts';
import { NO_TRAFFIC, withFrame } from '../../air/traffic.ts';
import { RandomStream } from '../../world/random-stream.ts';
import type { Schedule } from '../../world/schedule.ts';
import type { Medium } from '../names.ts';
import {
  addressOf,
  type DecodedFrame,
  decodeFrame,
  encodeFrame,
  frameMsOn,
  isFor,
} from './frame.ts';
import { ACKNOWLEDGEMENT, Link } from './link.ts';
import {
  type AnyMessage,
  type MessageObserver,
  type Network,
  type Process,
  staggerAnswers,
} from './network.ts';

/** The simulated environment of a group. */
export interface World {
  readonly schedule: Schedule;
  readonly seed: number;
  readonly robots: number;
  readonly radio: RadioProfile;
  /** For algorithms that have time-outs. */
  readonly timing: Timing;
  readonly medium: Medium;
  /** Whether messages use the reliable link. Otherwise each is sent once. */
  readonly acknowledged: boolean;
  /** Decides each frame's delivery outcome. */
  readonly decisions: DecisionSource;
  readonly observer?: MessageObserver;
}

/** What faults act on. Stations 0 .. robots - 1 are the robots, and the next one is the pad. */
export interface Stations {
  readonly air: Air;
  crash(station: number): void;
  /** Restarts a crashed station. Only its disk survives. */
  start(station: number): void;
  freeze(station: number): void;
  thaw(station: number): void;
}

interface ProcessesOptions<Message extends AnyMessage, Made extends Process<Message>>
  extends World {
  readonly kinds: readonly Message[0][];
  /** Message kinds that several robots answer at once. */
  readonly answered?: readonly Message[0][] | undefined;
  readonly start: (network: Network<Message>) => Made;
  /** The kind of heartbeats. Each is one broadcast frame, neither acknowledged nor counted. */
  readonly beat?: Message[0];
  /** The process of the pad, which is the last station. */
  readonly startPad?: ((network: Network<Message>) => Process<Message>) | undefined;
}

/** The limit on inputs that are queued while a process is frozen. */
const MAX_INBOX = 1000;

/**
 * With a failure detector, the link gives up on a message after this many tries. Without one it
 * retries forever, since the papers assume no loss.
 */
const TRIES = 12;

interface Station<Message extends AnyMessage> {
  readonly self: number;
  boot: number;
  sequence: number;
  /** Null while the station is down. */
  process: Process<Message> | null;
  link: Link | null;
  frozen: boolean;
  inbox: (() => void)[];
}

export class Processes<Message extends AnyMessage, Made extends Process<Message>>
  implements Stations
{
  readonly air: Air;
  traffic = NO_TRAFFIC;
  private readonly options: ProcessesOptions<Message, Made>;
  private readonly stations: readonly Station<Message>[];
  private readonly random: RandomStream;
  private readonly frameMs: number;
  /** The kind number of heartbeats; null if there are none. */
  private readonly beat: number | null;
  /** Caches the last decoded frame, since all receivers get the same bytes. */
  private opened: { readonly bytes: Uint8Array; readonly letter: DecodedFrame } | null = null;

  constructor(options: ProcessesOptions<Message, Made>) {
    const { seed, robots, schedule, radio, kinds, beat, startPad } = options;
    this.options = options;
    this.beat = beat === undefined ? null : 1 + kinds.indexOf(beat);
    this.random = new RandomStream(seed, 'processes');
    this.frameMs = frameMsOn(radio);
    this.stations = Array.from({ length: robots + 1 }, (_, self) => ({
      self,
      boot: 0,
      sequence: 0,
      process: null,
      link: null,
      frozen: false,
      inbox: [],
    }));
    this.air = new Air({
      profile: radio,
      stations: robots + 1,
      timeline: schedule,
      decisions: options.decisions,
      listener: {
        onHear: (to, bytes, transmission) => {
          // A different object means that the frame was corrupted.
          if (bytes === transmission.bytes) this.hear(this.stations[to]!, bytes);
        },
        onLost: () => {},
        onUnsent: () => {},
      },
    });
    for (let station = 0; station < robots; station += 1) this.start(station);
    if (startPad) this.start(robots);
  }

  /** The process of a robot; null while it is down. */
  robot(robot: number): Made | null {
    return this.stations[robot]!.process as Made | null;
  }

  /** Runs an action at a station: now, after its thaw if it is frozen, or never if it is down. */
  act(station: number, what: () => void): void {
    const { process, frozen, inbox } = this.stations[station]!;
    if (!process) return;
    if (!frozen) what();
    else if (inbox.length < MAX_INBOX) inbox.push(what);
  }

  /** Starts a new incarnation, without any state from the previous one. */
  start(number: number): void {
    const station = this.stations[number]!;
    if (station.process) return;
    const { robots, radio, answered, start, startPad } = this.options;
    station.boot += 1;
    station.sequence = 0;
    station.link = this.options.acknowledged ? this.linkOf(station) : null;
    const network = this.networkOf(station);
    if (number >= robots) station.process = startPad?.(network) ?? null;
    else if (answered && radio.medium === 'shared')
      station.process = staggerAnswers(network, this.frameMs, answered, start);
    else station.process = start(network);
  }

  crash(number: number): void {
    const station = this.stations[number]!;
    Object.assign(station, { process: null, link: null, frozen: false, inbox: [] });
    this.air.stationDown(number);
  }

  freeze(number: number): void {
    this.stations[number]!.frozen = true;
  }

  thaw(number: number): void {
    const station = this.stations[number]!;
    const { inbox, boot } = station;
    station.frozen = false;
    station.inbox = [];
    for (const what of inbox) if (station.boot === boot) this.act(number, what);
  }

  private networkOf(station: Station<Message>): Network<Message> {
    const { robots, kinds } = this.options;
    const { self, boot } = station;
    return {
      self,
      robots,
      others: Array.from({ length: robots }, (_, robot) => robot).filter((robot) => robot !== self),
      isFirstIncarnation: boot === 1,
      send: (to, message) => {
        const all = typeof to === 'number' ? [to] : to;
        const [kind, ...parts] = message;
        if (all.includes(self))
          this.later(station, 0, () => station.process!.receive(self, message));
        const away = all.filter((other) => other !== self);
        if (away.length > 0) this.send(station, away, 1 + kinds.indexOf(kind), parts);
      },
      after: (delayMs, act) => this.later(station, delayMs, act),
      random: () => this.random.between(0, 1),
    };
  }

  private later(station: Station<Message>, delayMs: number, act: () => void): void {
    const { boot } = station;
    this.options.schedule.after(delayMs, () => {
      if (station.boot === boot) this.act(station.self, act);
    });
  }

  private linkOf(station: Station<Message>): Link {
    const { robots, timing } = this.options;
    return new Link({
      self: station.self,
      robots,
      frameMs: this.frameMs,
      retryMs: timing.retryMs,
      tries: this.beat === null ? Number.POSITIVE_INFINITY : TRIES,
      send: (to, kind, parts) => this.put(station, to, kind, parts),
      deliver: (letter) => this.deliver(station, letter),
      after: (delayMs, act) => this.later(station, delayMs, act),
      random: () => this.random.between(0, 1),
    });
  }

  private send(
    station: Station<Message>,
    to: readonly number[],
    kind: number,
    parts: readonly unknown[],
  ): void {
    if (kind === this.beat) {
      this.put(station, to, kind, parts);
      return;
    }
    const groups = this.options.medium === 'broadcast' ? [to] : to.map((one) => [one]);
    for (const group of groups)
      if (station.link) station.link.send(group, kind, parts);
      else this.put(station, group, kind, parts);
  }

  private put(
    station: Station<Message>,
    to: readonly number[],
    kind: number,
    parts: readonly unknown[],
  ): void {
    const { self, boot } = station;
    station.sequence += 1;
    const address = addressOf(self, to, this.options.robots);
    const letter = { from: self, boot, sequence: station.sequence, address, kind, parts };
    const frame = encodeFrame(letter);
    this.options.observer?.onSend(self, this.nameOf(kind), frameNameOf(`${self}`, letter));
    if (kind !== this.beat)
      this.traffic = withFrame(this.traffic, this.options.radio, frame.length);
    this.air.send(self, frame);
  }

  private hear(station: Station<Message>, bytes: Uint8Array): void {
    if (bytes !== this.opened?.bytes) this.opened = { bytes, letter: decodeFrame(bytes) };
    const { letter } = this.opened;
    const { observer, robots } = this.options;
    if (observer && station.process && isFor(letter, station.self, robots))
      observer.onDeliver(station.self, frameNameOf(`${letter.from}`, letter));
    if (station.link && letter.kind !== this.beat)
      this.act(station.self, () => station.link!.hear(letter));
    else if (isFor(letter, station.self, robots))
      this.act(station.self, () => this.deliver(station, letter));
  }

  private nameOf(kind: number): string {
    return kind === ACKNOWLEDGEMENT ? 'acknowledgement' : this.options.kinds[kind - 1]!;
  }

  private deliver(station: Station<Message>, { from, kind, parts }: DecodedFrame): void {
    if (kind === ACKNOWLEDGEMENT) return;
    const message = [this.nameOf(kind), ...parts] as unknown as Message;
    station.process!.receive(from, message);
  }
}
