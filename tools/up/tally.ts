/**
 * Computes the final summary of a swarm from its members' events. Also checks the main guarantee:
 * at most one robot on a pad.
 */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { listedRobots } from '../../src/protocol/index.ts';
import type { EventRecord } from '../../src/runtime/trace.ts';

export interface Summary {
  readonly seconds: number;
  readonly entries: number;
  readonly entriesByRobot: Record<string, number>;
  readonly waitP50Ms: number | null;
  readonly waitMaxMs: number | null;
  /** How often two robots held one pad at once. Null if events may be missing, as with a gateway. */
  readonly overlaps: number | null;
  readonly leaders: number;
  readonly tokens: number;
}

/** As the monitor's fold has measured it. */
interface FinishedWait {
  readonly robot: string;
  readonly isCorridor: boolean;
  readonly lengthMs: number | null;
}

export class Tally {
  private readonly entries = new Map<string, number>();
  /** The zone of each robot that runs here. Other robots have clocks that cannot be compared. */
  private readonly zones: ReadonlyMap<string, string>;
  private readonly epochs = new Map<string, number>();
  private readonly stays = new Map<unknown, OverlapCounter>();
  private readonly isJudged: boolean;
  private leaders = 0;
  private tokens = 0;
  private readonly lastEvents = new Map<string, EventRecord>();
  private readonly waits: number[] = [];

  /** `started`: the robots that run on this machine. */
  constructor(zones: readonly SwarmConfig[], started: readonly string[]) {
    const robots = zones.flatMap(({ zone, roster, anonymous }) => {
      const all = listedRobots(roster);
      // Identical robots can be identified only if all of them run here.
      const isHere = (id: string) =>
        anonymous ? started.length === all.length : started.includes(id);
      return all.filter(({ id }) => isHere(id)).map(({ id }): [string, string] => [id, zone]);
    });
    this.zones = new Map(robots);
    for (const id of this.zones.keys()) this.entries.set(id, 0);
    this.isJudged = zones.every(({ telemetry }) => !telemetry?.gateway);
    const pads = zones.flatMap(({ roster }) => roster.pads);
    for (const { id } of pads) this.stays.set(id, new OverlapCounter());
  }

  event(record: EventRecord): void {
    const { from, pad } = record;
    const zone = this.zones.get(from);
    const isController = from === pad && this.stays.has(pad);
    if (record.event === 'mint' && (zone !== undefined || isController)) this.tokens += 1;
    if (zone === undefined) return;
    this.noteGap(record);
    switch (record.event) {
      case 'leader':
        if (record.leader !== from || Number(record.epoch) <= (this.epochs.get(zone) ?? 0)) return;
        this.epochs.set(zone, Number(record.epoch));
        this.leaders += 1;
        break;
      case 'enter':
      case 'renew':
      case 'exit':
        this.stays.get(pad)?.take(record);
        break;
    }
  }

  admission({ robot, isCorridor, lengthMs }: FinishedWait): void {
    const count = this.entries.get(robot);
    // Passing through a corridor is not a charge.
    if (count === undefined || isCorridor) return;
    this.entries.set(robot, count + 1);
    if (lengthMs !== null) this.waits.push(lengthMs);
  }

  summary(seconds: number): Summary {
    const waits = this.waits.toSorted((a, b) => a - b);
    const entries = [...this.entries];
    return {
      seconds: Math.round(seconds * 10) / 10,
      entries: entries.reduce((sum, [, count]) => sum + count, 0),
      entriesByRobot: Object.fromEntries(entries),
      waitP50Ms: waits.length > 0 ? Math.round(waits[waits.length >> 1]!) : null,
      waitMaxMs: waits.length > 0 ? Math.round(waits.at(-1)!) : null,
      overlaps: this.isJudged ? this.overlaps() : null,
      leaders: this.leaders,
      tokens: this.tokens,
    };
  }

  /** After a restart or lost events, the rest of a docked lease would look like an overlap. */
  private noteGap(record: EventRecord): void {
    const last = this.lastEvents.get(record.from);
    this.lastEvents.set(record.from, record);
    if (!last || (record.boot === last.boot && record.seq <= last.seq + 1)) return;
    for (const stays of this.stays.values()) stays.cutShort(record.from, last.mono);
  }

  private overlaps(): number {
    return [...this.stays.values()].reduce((sum, { overlaps }) => sum + overlaps, 0);
  }
}

interface LeaseSpan {
  readonly robot: string;
  readonly fromMs: number;
  /** The end of the lease, until the robot reports that it has left. */
  untilMs: number;
  left: boolean;
}

/** Events about older stays are ignored. */
const KEPT = 16;

/**
 * Counts overlapping stays on one pad. Compares the robots' timestamps, because events may arrive
 * out of order.
 */
class OverlapCounter {
  private readonly stays: LeaseSpan[] = [];
  private counted = 0;

  /** Takes a robot's `enter`, `renew` or `exit` event. */
  take({ event, from: robot, mono, until }: EventRecord): void {
    if (event === 'enter') {
      this.stays.push({ robot, fromMs: mono, untilMs: Number(until), left: false });
      if (this.stays.length > KEPT) this.counted += overlaps(this.stays.shift()!, this.stays);
      return;
    }
    const stay = this.stays.findLast((one) => one.robot === robot && one.fromMs <= mono);
    if (stay === undefined || stay.left) return;
    stay.untilMs = event === 'exit' ? mono : Number(until);
    stay.left = event === 'exit';
  }

  /**
   * Ends a stay whose `exit` may be lost, at the last time that the robot is known to have held its
   * lease.
   */
  cutShort(robot: string, atMs: number): void {
    const stay = this.stays.findLast((one) => one.robot === robot);
    if (stay && !stay.left) stay.untilMs = Math.min(stay.untilMs, atMs);
  }

  /** How often two robots held this pad at once. */
  get overlaps(): number {
    const later = (index: number) => this.stays.slice(index + 1);
    return this.stays.reduce(
      (sum, stay, index) => sum + overlaps(stay, later(index)),
      this.counted,
    );
  }
}

function overlaps({ robot, fromMs, untilMs }: LeaseSpan, others: readonly LeaseSpan[]): number {
  return others.filter(
    (other) => other.robot !== robot && other.fromMs < untilMs && fromMs < other.untilMs,
  ).length;
}
