/**
 * Computes the final summary of a swarm from its members' events. Also checks the main guarantee:
 * at most one robot on a pad.
 */

import type { SwarmConfig } from '../../firmware/config/index.ts';
import { listedRobots } from '../../src/protocol/index.ts';
import type { EventRecord } from '../../src/runtime/trace.ts';
import { Stays } from './stays.ts';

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

export class Tally {
  private readonly entries = new Map<string, number>();
  /** The zone of each robot that runs here. Other robots have clocks that cannot be compared. */
  private readonly zones: ReadonlyMap<string, string>;
  private readonly corridors: ReadonlySet<unknown>;
  private readonly epochs = new Map<string, number>();
  private readonly stays = new Map<unknown, Stays>();
  private readonly isJudged: boolean;
  private leaders = 0;
  private tokens = 0;
  private readonly asking = new Map<string, number>();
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
    for (const { id } of pads) this.stays.set(id, new Stays());
    this.corridors = new Set(pads.filter(({ corridor }) => corridor).map(({ id }) => id));
  }

  /** A parked robot loses no work in a queue, so its waits are not counted. */
  event(record: EventRecord, { isParked = false } = {}): void {
    const { from, pad } = record;
    const zone = this.zones.get(from);
    const isController = from === pad && this.stays.has(pad);
    if (record.event === 'mint' && (zone !== undefined || isController)) this.tokens += 1;
    if (zone === undefined) return;
    this.noteGap(record);
    if (isParked) this.asking.delete(`${from} ${pad}`);
    if (['enter', 'renew', 'exit'].includes(record.event)) this.stays.get(pad)?.take(record);
    switch (record.event) {
      case 'leader':
        if (record.leader !== from || Number(record.epoch) <= (this.epochs.get(zone) ?? 0)) return;
        this.epochs.set(zone, Number(record.epoch));
        this.leaders += 1;
        break;
      case 'request':
        if (!isParked) this.asking.set(`${from} ${pad}`, record.mono);
        break;
      case 'enter':
        this.enter(record);
        break;
    }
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

  private enter({ from, pad, mono }: EventRecord): void {
    const asked = this.asking.get(`${from} ${pad}`);
    this.asking.delete(`${from} ${pad}`);
    // Passing through a corridor is not a charge.
    if (this.corridors.has(pad)) return;
    this.entries.set(from, (this.entries.get(from) ?? 0) + 1);
    if (asked !== undefined) this.waits.push(mono - asked);
  }
}
