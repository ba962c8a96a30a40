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
import { LogicalTimes } from './logical-times.ts';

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
    this.emitBatteries();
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
    const { beatMs } = this.swarm.options.timing;
    this.swarm.schedule.after(BATTERY_BEATS * beatMs, () => this.emitBatteries());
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
