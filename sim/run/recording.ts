/**
 * Records the trace of a run: the events of every member and of the world, in order of virtual
 * time. `t` and `mono` are both virtual milliseconds, and `lamport` is logical time.
 */
import {
  type TraceEvent,
  type TraceRecord,
  traceRecord,
  type WorldEvent,
} from '../../src/runtime/trace.ts';
import { nameOfFrame } from '../faults/ledger.ts';
import { RobotBody } from '../world/body.ts';
import type { Host } from '../world/host.ts';
import type { FaultNote, Observer } from '../world/observer.ts';
import type { Swarm } from '../world/swarm.ts';
import { hear, START, tick } from './lamport.ts';

/** Interval between samples of the battery levels, in beats. */
const BATTERY_BEATS = 10;

export class Recording implements Observer {
  private readonly swarm: Swarm;
  private readonly sink: (record: TraceRecord) => void;
  private readonly names: readonly string[];
  private readonly counts = new Map<string, number>();
  private readonly times = new LogicalTimes();

  /** Each record goes to `sink` immediately. */
  constructor(swarm: Swarm, sink: (record: TraceRecord) => void) {
    this.swarm = swarm;
    this.names = swarm.names;
    this.sink = sink;
    swarm.schedule.repeat(BATTERY_BEATS * swarm.options.timing.beatMs, () => this.emitBatteries());
  }

  onEvent(host: Host, event: TraceEvent): void {
    const { nowMs } = this.swarm.schedule;
    const stamp = {
      t: nowMs,
      mono: nowMs,
      boot: host.driver?.bootNumber ?? 0,
      seq: this.next(host.name),
    };
    const { roster } = this.swarm;
    const record = traceRecord(roster, host.index, event, stamp, (atMs) => host.clock.trueMs(atMs));
    this.sink({ ...record, lamport: this.times.ofEvent(host.name, event) });
  }

  onStart(host: Host): void {
    this.emit({ event: 'start', member: host.name }, [host.name]);
  }

  onDown(host: Host, reason: string): void {
    this.emit({ event: 'down', member: host.name, reason }, [host.name]);
  }

  onFreeze(host: Host): void {
    this.emit({ event: 'freeze', member: host.name }, [host.name]);
  }

  onThaw(host: Host): void {
    this.emit({ event: 'thaw', member: host.name }, [host.name]);
  }

  onLost(_from: number, to: number | null, bytes: Uint8Array, reason: string): void {
    const frame = nameOfFrame(this.names, bytes);
    const receiver = to === null ? 'all' : (this.swarm.hosts[to]?.name ?? 'all');
    if (frame !== null) this.emit({ event: 'lost', frame, to: receiver, reason });
  }

  onFault({ fault, members, forMs, what }: FaultNote): void {
    if (fault === 'heal') this.emit({ event: 'heal', what });
    else
      this.emit(
        { event: 'fault', fault, members, what, ...(forMs === null ? {} : { forMs }) },
        members,
      );
  }

  /** Records a violation, as the last record of the trace. */
  onBroken(guarantee: string, what: string): void {
    this.emit({ event: 'broken', promise: guarantee, what });
  }

  private emitBatteries(): void {
    for (const robot of this.swarm.robots)
      if (robot.body instanceof RobotBody)
        this.emit({ event: 'battery', robot: robot.name, percent: robot.body.batteryPercent });
  }

  private emit(event: WorldEvent, affected: readonly string[] = []): void {
    const { nowMs } = this.swarm.schedule;
    this.sink({
      v: 1,
      t: nowMs,
      mono: nowMs,
      from: 'world',
      boot: 0,
      seq: this.next('world'),
      ...event,
      lamport: this.times.ofWorld(affected),
    });
  }

  private next(from: string): number {
    const seq = (this.counts.get(from) ?? 0) + 1;
    this.counts.set(from, seq);
    return seq;
  }
}

/**
 * The Lamport clocks of a recorded swarm. The recorder keeps them, because the protocol needs none
 * and its frames carry no timestamp.
 *
 * A restarted member continues from its old time: its disk carries its knowledge forward, and its
 * earlier frames may still arrive.
 */
export class LogicalTimes {
  /** By member: the time of its latest event. */
  private readonly members = new Map<string, number>();
  /**
   * By frame name: when the frame was sent. Entries are never dropped, because any frame may be
   * replayed. If a name repeats after a disk loss, the later time is valid for both frames, since
   * the sender's clock only increases.
   */
  private readonly frames = new Map<string, number>();

  /** Stamps a member's event. One that names a frame counts as receiving it, accepted or not. */
  ofEvent(member: string, event: TraceEvent): number {
    const sent = 'frame' in event && event.frame ? this.frames.get(event.frame) : undefined;
    const time = hear(this.members.get(member) ?? START, sent ?? START);
    this.members.set(member, time);
    if (event.event === 'tx') this.frames.set(event.frame, time);
    return time;
  }

  /**
   * Stamps an event of the world. It is ordered between the earlier and later events of the
   * `affected` members. An event that affects no member follows everything so far and advances no
   * clock.
   */
  ofWorld(affected: readonly string[]): number {
    const before =
      affected.length === 0
        ? [...this.members.values()]
        : affected.map((member) => this.members.get(member) ?? START);
    const time = tick(Math.max(START, ...before));
    for (const member of affected) this.members.set(member, time);
    return time;
  }
}
