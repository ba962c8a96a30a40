/** Records which frames reached which member, so that no check has to infer that from the faults. */
import { type Message, RECONNECT_BEATS } from '../../src/protocol/index.ts';
import { type Frame, headerOf } from '../../src/wire/frame.ts';
import { isServiceFrame } from '../../src/wire/service-frames.ts';
import { joiningRobots, reachesAcceptors } from '../faults/servable.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';

/**
 * A `lossless` link delivers every frame. A `usable` one loses too few to defeat a repetition. One
 * that is `in-range` would be usable without the losses that members cause themselves.
 */
const QUALITIES = ['lossless', 'usable', 'in-range'] as const;
type LinkQuality = (typeof QUALITIES)[number];

/** How many frames in a row a link of each quality may lose. */
const TOLERATED: Readonly<Record<LinkQuality, number>> = { lossless: 0, usable: 5, 'in-range': 5 };
/** The losses that members cause by transmitting together, or too much. */
export const SELF_INFLICTED: ReadonlySet<string> = new Set(['collision', 'deaf', 'over-budget']);
/** The send times of this many frames are kept. An older frame counts as late. */
const KEPT_FRAMES = 256;

export interface Delivery {
  readonly from: Host;
  readonly to: Host;
  readonly message: Message;
  /** Negative for a frame of an earlier incarnation, or a very old one. */
  readonly sentAtMs: number;
}

interface Sender {
  readonly boot: number;
  sequence: number;
  readonly sentAtMs: Float64Array;
  /** By station. */
  readonly links: Link[];
}

interface Link {
  /** The newest frame that has arrived. */
  sequence: number;
  /** The newest frame whose loss was self-inflicted. */
  wasted: number;
  /** When the link last fell short of each quality. */
  readonly failedAtMs: Record<LinkQuality, number>;
}

export class Deliveries implements Observer {
  /** The longest that a frame takes without a fault. */
  readonly transitMs: number;
  /** Time for members to reconnect, to verify each other, and to exchange and save a report. */
  readonly newsMs: number;
  private readonly swarm: Swarm;
  /** By station. */
  private readonly senders: (Sender | undefined)[] = [];
  private readonly impairedAtMs: number[] = [];
  private readonly listeners: Partial<Record<string, ((delivery: Delivery) => void)[]>> = {};

  constructor(swarm: Swarm) {
    const { leaseMs, beatMs } = swarm.options.timing;
    this.swarm = swarm;
    this.transitMs = beatMs + longestStallMs(swarm);
    this.newsMs = leaseMs + RECONNECT_BEATS * beatMs + longestStallMs(swarm);
  }

  /** Calls `listener` before a member handles a message of these kinds. */
  listen(kinds: readonly Message['kind'][], listener: (delivery: Delivery) => void): void {
    for (const kind of kinds) this.listeners[kind] = [...(this.listeners[kind] ?? []), listener];
  }

  onSay(host: Host, _: Message | null, { boot, sequence }: Frame): void {
    const { nowMs } = host;
    let sender = this.senders[host.station];
    if (sender?.boot !== boot) {
      const links = this.swarm.hosts.map(() => ({
        sequence: 0,
        wasted: 0,
        failedAtMs: { lossless: nowMs, usable: nowMs, 'in-range': nowMs },
      }));
      sender = { boot, sequence, sentAtMs: new Float64Array(KEPT_FRAMES), links };
      this.senders[host.station] = sender;
    }
    sender.sequence = sequence;
    sender.sentAtMs[sequence % KEPT_FRAMES] = nowMs;
  }

  onServiceSay(host: Host, frame: Frame): void {
    this.onSay(host, null, frame);
  }

  onServiceTake(host: Host, frame: Frame): void {
    this.onTake(host, frame);
  }

  onLost(from: number, to: number | null, bytes: Uint8Array, reason: string): void {
    const sender = this.senders[from];
    const header = SELF_INFLICTED.has(reason) ? headerOf(bytes) : null;
    if (!sender || header?.boot !== sender.boot) return;
    for (const link of to === null ? sender.links : [sender.links[to]!]) {
      noteMissed(sender, link, 'in-range', header.sequence - 1);
      link.wasted = Math.max(link.wasted, header.sequence);
    }
  }

  onDown({ station }: Host): void {
    this.senders[station] = undefined;
  }

  onTake(to: Host, { source, boot, sequence, message }: Frame): void {
    const from = this.swarm.memberAt(source);
    if (!from || from === to) return;
    const { nowMs } = to;
    const sender = this.senders[from.station];
    const sentAtMs = sender?.boot === boot ? sentAtMsOf(sender, sequence) : -1;
    this.noteCondition(to);
    if (sentAtMs >= 0) {
      const link = sender!.links[to.station]!;
      const isLate = nowMs - sentAtMs > this.transitMs;
      if (isLate || sequence > link.sequence + 1)
        for (const quality of QUALITIES) {
          if (isLate) link.failedAtMs[quality] = nowMs;
          else noteMissed(sender!, link, quality, sequence - 1);
        }
      link.sequence = Math.max(link.sequence, sequence);
    }
    const listeners = this.listeners[message.kind];
    if (listeners && !isServiceFrame(message))
      for (const listener of listeners) listener({ from, to, message, sentAtMs });
  }

  private noteCondition(host: Host): void {
    const { disk } = host;
    if (!host.awake || host.isBacklogged || disk.hasFailed || disk.slowMs !== null)
      this.impairedAtMs[host.station] = host.nowMs;
  }

  /** For how long the member has been running at full speed, with a working disk. */
  healthyMs(host: Host): number {
    this.noteCondition(host);
    return host.nowMs - Math.max(host.awakeSinceMs, this.impairedAtMs[host.station] ?? 0);
  }

  /** For how long the frames of one healthy member have been reaching another. */
  reachedMs(from: Host, to: Host, quality: LinkQuality): number {
    const healthyMs = Math.min(this.healthyMs(from), this.healthyMs(to));
    if (from === to) return healthyMs;
    const { nowMs } = from;
    const sender = this.senders[from.station];
    if (!sender) return 0;
    const link = sender.links[to.station]!;
    const awaited = newestOf(link, quality) + TOLERATED[quality] + 1;
    if (nowMs - sentAtMsOf(sender, awaited) >= this.transitMs)
      noteMissed(sender, link, quality, sender.sequence);
    if (!this.swarm.network.reaches(from.station, to.station)) link.failedAtMs[quality] = nowMs;
    return Math.min(healthyMs, nowMs - link.failedAtMs[quality]);
  }

  /** For how long all of these members have been hearing each other. */
  contactMs(hosts: readonly Host[], quality: LinkQuality): number {
    let contactMs = Number.POSITIVE_INFINITY;
    for (const from of hosts)
      for (const to of hosts) contactMs = Math.min(contactMs, this.reachedMs(from, to, quality));
    return contactMs;
  }

  /** The same for the robot, a quorum of the pad's acceptors, and every robot that may hold its token or vote. */
  padContactMs(robot: Host, pad: number, quality: LinkQuality): number {
    const { swarm } = this;
    const { robots, visitors } = swarm.members;
    const running = [...swarm.acceptorsOf(pad), ...robots, ...visitors, ...joiningRobots(swarm)];
    const hosts = new Set([robot, ...running.filter(({ alive }) => alive)]);
    return reachesAcceptors(swarm, pad, robot) ? this.contactMs([...hosts], quality) : 0;
  }
}

/** A loss dates from when the frame was sent, so a member that stays silent afterward is not excused. */
function noteMissed(sender: Sender, link: Link, quality: LinkQuality, last: number): void {
  if (last - newestOf(link, quality) > TOLERATED[quality])
    link.failedAtMs[quality] = Math.max(link.failedAtMs[quality], sentAtMsOf(sender, last));
}

function newestOf({ sequence, wasted }: Link, quality: LinkQuality): number {
  return quality === 'in-range' ? Math.max(sequence, wasted) : sequence;
}

function sentAtMsOf(sender: Sender, sequence: number): number {
  const age = sender.sequence - sequence;
  return age >= 0 && age < KEPT_FRAMES ? sender.sentAtMs[sequence % KEPT_FRAMES]! : -1;
}

/** A stall of the robot may be followed by one of its acceptor. */
function longestStallMs({ options: { radio } }: Swarm): number {
  return radio.medium === 'switched' ? 2 * (radio.stalls?.maxMs ?? 0) : 0;
}
