/** Records the spells in which a member waits, is on hold, is parked or is offline. */

import { noteOf } from '../../src/runtime/logbook-text.ts';
import { isPassive } from '../view/guards.ts';
import { isOnCable, isStranded } from '../view/members.ts';
import type { PadView, RobotView } from '../view/view.ts';
import type { HistoryClock } from './clock.ts';
import type { RowQueue, Statements } from './rows.ts';

/** A member has at most one of these at a time. A hold and commanded parking are independent of them. */
interface Activity {
  readonly kind: 'wait' | 'parked' | 'offline';
  readonly pad?: string;
  readonly reason?: string;
}
type Spell = Omit<Activity, 'kind'> & { readonly kind: SpellKind };
export type SpellKind = Activity['kind'] | 'hold';

/** `sinceMs` is in running time. */
type OpenSpells = Map<
  string,
  Spell & { readonly row: number; readonly sinceMs: number; note?: string }
>;

const INSERT =
  'INSERT INTO spells (id, at_ms, member, kind, pad, reason, battery) VALUES (?, ?, ?, ?, ?, ?, ?)';
/** Takes the duration, which a step of the wall clock cannot change. */
const END = 'UPDATE spells SET until_ms = at_ms + ? WHERE id = ?';
const NOTE = 'UPDATE spells SET notes = ? WHERE id = ?';
const HOLD: Spell = { kind: 'hold' };
/** The reason of a `parked` spell in which the robot is out of service. */
export const DISABLED = 'disabled';

export class SpellRecorder {
  private readonly rows: RowQueue;
  private readonly clock: HistoryClock;
  /** All by member. */
  private readonly activities: OpenSpells = new Map();
  private readonly holds: OpenSpells = new Map();
  /** Their `reason` is who parked the robot. A robot that parks for its battery has none. */
  private readonly parkings: OpenSpells = new Map();

  constructor(rows: RowQueue, clock: HistoryClock) {
    this.rows = rows;
    this.clock = clock;
  }

  /** Continues the holds that a previous monitor process left open, and ends its other spells. */
  begin(statements: Statements): void {
    this.activities.clear();
    this.holds.clear();
    this.parkings.clear();
    const open = statements
      .of('SELECT id, at_ms, member, kind FROM spells WHERE until_ms IS NULL ORDER BY id DESC')
      .all() as { id: number; at_ms: number; member: string; kind: SpellKind }[];
    if (open.length === 0) return;
    const end = statements.of('UPDATE spells SET until_ms = max(at_ms, ?) WHERE id = ?');
    statements.transaction(() => {
      for (const { id, at_ms, member, kind } of open) {
        if (kind === 'hold' && !this.holds.has(member))
          this.holds.set(member, { kind, row: id, sinceMs: this.clock.runningAt(at_ms) });
        else end.run(this.clock.previousEndMs('spells', id), id);
      }
    });
  }

  /** The row ids of the member's spells in progress. */
  ongoing(id: string): number[] {
    return [this.activities, this.holds, this.parkings].flatMap(
      (spells) => spells.get(id)?.row ?? [],
    );
  }

  /** `member` is null if it has left the view. */
  take(id: string, member: RobotView | PadView | null, atMs: number): void {
    const battery = member && 'battery' in member ? member.battery : null;
    this.set(this.activities, id, member && activityOf(member), battery, atMs);
    if (member && 'restReason' in member) this.noteRest(id, member.restReason);
    const robot = member && 'battery' in member ? member : undefined;
    const reason = robot?.disabled ? DISABLED : robot?.parkedBy;
    this.set(this.parkings, id, reason ? { kind: 'parked', reason } : null, battery, atMs);
    const isHeld = member !== null && isOnHold(member);
    if (isHeld !== null) this.set(this.holds, id, isHeld ? HOLD : null, battery, atMs);
  }

  /** The first notable reason stays, because every long rest ends with a low battery. */
  private noteRest(id: string, reason: unknown): void {
    const open = this.activities.get(id);
    const note = noteOf('restReason', reason);
    if (!open || open.kind === 'offline' || open.note || note === null) return;
    open.note = note;
    this.rows.add(NOTE, note, open.row);
  }

  private set(
    spells: OpenSpells,
    id: string,
    next: Spell | null,
    battery: number | null,
    atMs: number,
  ): void {
    const open = spells.get(id);
    if (open?.kind === next?.kind && open?.pad === next?.pad && open?.reason === next?.reason)
      return;
    const nowMs = this.clock.runningAt(atMs);
    if (open) this.rows.add(END, Math.max(0, nowMs - open.sinceMs), open.row);
    spells.delete(id);
    if (next === null) return;
    const { kind, pad = null, reason = null } = next;
    const percent = battery === null ? null : Math.round(battery);
    const row = this.rows.insert('spells', INSERT, atMs, id, kind, pad, reason, percent);
    spells.set(id, { ...next, row, sinceMs: nowMs });
  }
}

function activityOf(member: RobotView | PadView): Activity | null {
  if (member.unknown !== undefined) return null;
  if (member.online === false) return { kind: 'offline' };
  if ('queue' in member) return null;
  const { waiting, wait, phase, parkedBy } = member;
  // Taking turns is part of parking, and a cable has its own alarm.
  if ((parkedBy && (waiting?.reason ?? 'queue') === 'queue') || isOnCable(member)) return null;
  if (waiting) return { kind: 'wait', pad: waiting.pad, reason: waiting.reason };
  // Robots of the first release report no reason.
  if (wait) return { kind: 'wait', pad: wait.pad, reason: 'queue' };
  return phase === 'parked' && !isStranded(member) ? { kind: 'parked' } : null;
}

/** Null until a state has described the member. */
function isOnHold(member: RobotView | PadView): boolean | null {
  if (!('queue' in member)) return member.phase === null ? null : member.held && !member.disabled;
  if (member.service !== 'open') return true;
  return (isPassive(member) ? member.fence : member.phase) === null ? null : false;
}
