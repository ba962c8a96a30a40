/** Writes members' events, faults and battery levels to the history, and passes events to pages. */

import type { History } from '../history/history.ts';
import type { Telemetry } from '../view/telemetry.ts';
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
    switch (telemetry.what) {
      case 'event':
        this.event(telemetry.event, atMs);
        return;
      case 'state':
        this.state(telemetry, atMs);
        return;
    }
  }

  private event(record: Extract<Telemetry, { what: 'event' }>['event'], atMs: number): void {
    const { history, onEvent } = this.options;
    const { from, event } = record;
    const pad = typeof record.pad === 'string' ? record.pad : null;
    const entry = { atMs, from, event, pad, what: record };
    history?.maintenance.event(record, atMs);
    this.lastId += 1;
    onEvent(history?.event(entry, this.zoneOf(from)) ?? { id: this.lastId, ...entry });
  }

  private state(telemetry: Extract<Telemetry, { what: 'state' }>, atMs: number): void {
    const { history } = this.options;
    const { id, kind, state, retained } = telemetry;
    const member = this.member(id);
    if (member === null) return;
    if (state.zone !== undefined) member.zone = state.zone;
    member.stateT = state.t;
    if (state.fault !== undefined) this.fault(id, kind, member, state.fault, retained, atMs);
    history?.maintenance.state(telemetry, atMs);
    // A retained state may be hours old.
    if (!retained && kind === 'robots' && typeof state.battery === 'number')
      history?.battery(id, state.battery, atMs);
  }

  private fault(
    id: string,
    kind: 'robots' | 'pads',
    member: Member,
    fault: string | null,
    retained: boolean,
    atMs: number,
  ): void {
    const before = member.fault;
    member.fault = fault;
    if (fault === before || retained || (fault === null && before === null)) return;
    const pad = kind === 'pads' ? id : null;
    const text = fault === null ? `${id}: fault cleared` : `${id}: ${fault}`;
    this.options.history?.mark(
      { atMs, what: 'fault', from: id, pad, epoch: null, text },
      member.zone,
    );
  }

  private member(id: string): Member | null {
    const known = this.members.get(id);
    if (known) return known;
    if (this.members.size >= MAX_MEMBERS) return null;
    const member = { zone: null, fault: null };
    this.members.set(id, member);
    return member;
  }
}
