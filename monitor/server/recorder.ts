/** Writes members' events, faults and battery levels to the history, and passes events to pages. */

import type { History } from '../history/history.ts';
import type { Message, Telemetry } from '../view/telemetry.ts';
import type { HistoryEvent } from '../view/wire.ts';

const MAX_MEMBERS = 20_000;
interface Member {
  zone: string | null;
  fault: string | null;
  stateT?: number | undefined;
}

interface RecorderOptions {
  /** Null disables the history. */
  readonly history: History | null;
  /** By id, from the swarm file. */
  readonly zones: ReadonlyMap<string, string>;
  onEvent(event: HistoryEvent): void;
}

export class Recorder {
  private readonly options: RecorderOptions;
  private readonly members = new Map<string, Member>();
  /** Numbers the events when there is no history to do so. */
  private lastId = 0;

  constructor(options: RecorderOptions) {
    this.options = options;
    for (const [id, zone] of options.zones) this.members.set(id, { zone, fault: null });
  }

  zoneOf(id: string): string | null {
    return this.members.get(id)?.zone ?? null;
  }

  /** The `t` of the member's last state. It identifies that state whatever the clocks show. */
  stateTimeOf(id: string): number | undefined {
    return this.members.get(id)?.stateT;
  }

  take(telemetry: Telemetry, atMs: number): void {
    if (telemetry.what === 'event') this.event(telemetry.event, atMs);
    else if (telemetry.what === 'state') this.state(telemetry, atMs);
  }

  private event(record: Message<'event'>['event'], atMs: number): void {
    const { history, onEvent } = this.options;
    const { from, event } = record;
    const pad = typeof record.pad === 'string' ? record.pad : null;
    const entry = { atMs, from, event, pad, what: record };
    history?.maintenance.event(record, atMs);
    this.lastId += 1;
    onEvent(history?.event(entry, this.zoneOf(from)) ?? { id: this.lastId, ...entry });
  }

  private state(telemetry: Message<'state'>, atMs: number): void {
    const { history } = this.options;
    const { id, kind, state, retained } = telemetry;
    if (!this.members.has(id) && this.members.size >= MAX_MEMBERS) return;
    const member = this.members.getOrInsert(id, { zone: null, fault: null });
    if (state.zone !== undefined) member.zone = state.zone;
    member.stateT = state.t;
    const { fault = member.fault } = state;
    if (fault !== member.fault && !retained) {
      const [pad, text] = [kind === 'pads' ? id : null, `${id}: ${fault ?? 'fault cleared'}`];
      history?.mark({ atMs, what: 'fault', from: id, pad, epoch: null, text }, member.zone);
    }
    member.fault = fault;
    history?.maintenance.state(telemetry, atMs);
    // A retained state may be hours old.
    if (!retained && kind === 'robots' && typeof state.battery === 'number')
      history?.battery(id, state.battery, atMs);
  }
}
