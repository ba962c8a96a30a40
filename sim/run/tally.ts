/** Counts the frames of a run by kind and purpose, and its entries. */
import type { Message, MessageKind } from '../../src/protocol/index.ts';
import type { RadioProfile } from '../../src/radio/profile.ts';
import type { TraceEvent } from '../../src/runtime/trace.ts';
import type { Frame } from '../../src/wire/frame.ts';
import { NO_TRAFFIC, withFrame } from '../air/traffic.ts';
import type { Host } from '../world/host.ts';
import type { Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';

/** Not counted for an entry: beats, their answers, elections, joining (protocol.md, "Cost"). */
export const UPKEEP_KINDS: ReadonlySet<MessageKind> = new Set<MessageKind>([
  'beat',
  'hold',
  'election',
  'answer',
  'claim',
  'vote',
  'coordinator',
  'hello',
  'welcome',
  'closed',
  'forecast',
  'deadline',
  'waiting',
  'obstructed',
  'resting',
]);

export class Tally implements Observer {
  /** Frames sent, by kind. */
  readonly frames = new Map<MessageKind, number>();
  /** Traffic spent on entries: no beats, renewals, elections or joining. */
  forEntries = NO_TRAFFIC;
  /** All other traffic. */
  upkeep = NO_TRAFFIC;
  entries = 0;
  /** Entries by robot. */
  readonly entriesOf: number[];
  private readonly radio: RadioProfile;
  private readonly inside = new Set<number>();

  constructor(swarm: Swarm) {
    this.radio = swarm.network.slowestProfile;
    this.entriesOf = swarm.robots.map(() => 0);
  }

  onSay(host: Host, message: Message, _frame: Frame, bytes: Uint8Array): void {
    this.frames.set(message.kind, (this.frames.get(message.kind) ?? 0) + 1);
    const isUpkeep = UPKEEP_KINDS.has(message.kind) || this.isRenewal(host, message);
    const kept = isUpkeep ? 'upkeep' : 'forEntries';
    this[kept] = withFrame(this[kept], this.radio, bytes.length);
  }

  /** ENTER of a robot that is on the pad already, or its ADMIT. */
  private isRenewal(host: Host, message: Message): boolean {
    if (message.kind === 'enter') return this.inside.has(host.index);
    return message.kind === 'admit' && this.inside.has(message.robot);
  }

  onEvent(host: Host, event: TraceEvent): void {
    if (event.event === 'exit') this.inside.delete(host.index);
    if (event.event !== 'enter') return;
    this.inside.add(host.index);
    this.entries += 1;
    this.entriesOf[host.index] = this.entriesOf[host.index]! + 1;
  }

  onDown(host: Host): void {
    this.inside.delete(host.index);
  }

  /** Without beats, renewals, elections and joining; null before the first entry. */
  get framesPerEntry(): number | null {
    return this.entries === 0 ? null : this.forEntries.frames / this.entries;
  }
}
