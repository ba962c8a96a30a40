/** Records the spells in which a member waits, is on hold, is parked or is offline. */

import { noteOf } from '../../src/runtime/logbook-text.ts';
import { isPassive } from '../view/guards.ts';
import { isOnCable, isStranded, isUnheard } from '../view/members.ts';
import type { PadView, RobotView } from '../view/view.ts';
import { RowWriter } from './clock.ts';
import type { Statements } from './rows.ts';
import { type SpanRow, Spans } from './spans.ts';

export type SpellKind = 'wait' | 'parked' | 'offline' | 'hold';

interface Spell {
  readonly kind: SpellKind;
  readonly pad?: string | null;
  /** Why a robot waits, or who parked it. A robot that parks for its battery has none. */
  readonly reason?: string | null;
  /** The robot keeps working while it waits. */
  readonly working?: true | undefined;
  readonly note?: string;
}

/** A member has at most one spell on each track. */
const TRACKS = ['activity', 'parking', 'hold'] as const;
type Track = (typeof TRACKS)[number];

/** Null for no spell, and undefined if the view does not tell. */
type Finding = Spell | null | undefined;

const NOTE = 'UPDATE spells SET notes = ? WHERE id = ?';
/** The reason of a `parked` spell in which the robot is out of service. */
export const DISABLED = 'disabled';

export class SpellRecorder extends RowWriter {
  /** By track and member. */
  readonly spans = new Spans<Spell>('spells', this, isLasting);

  begin(statements: Statements): void {
    this.spans.begin(statements, (row: SpanRow & Spell & { readonly member: string }) => {
      const { member, kind, pad = null, reason = null } = row;
      const track = kind === 'hold' ? kind : kind === 'parked' && reason ? 'parking' : 'activity';
      return [`${track} ${member}`, { kind, pad, reason }];
    });
  }

  /** The row ids of the member's spells in progress. */
  ongoing(id: string): number[] {
    return TRACKS.flatMap((track) => this.spans.ongoing(`${track} ${id}`) ?? []);
  }

  /** `member` is null if it has left the view. */
  take(id: string, member: RobotView | PadView | null, atMs: number, trust: Trust): void {
    const robot = member && 'battery' in member ? member : undefined;
    const found: Record<Track, Finding> = {
      activity: member && activityOf(member),
      parking: robot ? parkingOf(robot) : null,
      hold: member && holdOf(member),
    };
    for (const track of TRACKS) {
      const key = `${track} ${id}`;
      const open = this.spans.get(key);
      const finding = found[track];
      // The last state of a silent member still tells its hold, but not what it is doing.
      if (finding === undefined && (track !== 'activity' || open?.isInterrupted)) continue;
      const next = finding && (trust.isCurrent || isLasting(finding)) ? finding : null;
      if (open && next && isSame(open.fact, next) && (!open.isInterrupted || isLasting(next))) {
        this.spans.keep(key, trust.confirms);
        continue;
      }
      const isStartMissed = !trust.isSure || open?.seenMs != null;
      this.spans.end(key, atMs);
      if (next === null) continue;
      const { kind, pad = null, reason = null, working } = next;
      const battery = robot?.battery == null ? null : Math.round(robot.battery);
      const columns = { member: id, kind, pad, reason, battery, working: working ? 1 : null };
      this.spans.open(key, next, { atMs, isStartMissed }, columns);
    }
    if (robot) this.noteRest(`activity ${id}`, robot.restReason);
  }

  /** The first notable reason stays, because every long rest ends with a low battery. */
  private noteRest(key: string, reason: unknown): void {
    const open = this.spans.get(key);
    const note = noteOf('restReason', reason);
    if (!open || open.isInterrupted || isLasting(open.fact) || open.fact.note || !note) return;
    this.spans.keep(key, false, { ...open.fact, note });
    this.rows.add(NOTE, note, open.row);
  }
}

/** How far the view of a member can be relied on after a gap. */
export interface Trust {
  /** Its state is not left over from before the gap. */
  readonly isCurrent: boolean;
  /** It had caught up before this change, so the change has just happened. */
  readonly isSure: boolean;
  /** It has caught up by now. */
  readonly confirms: boolean;
}

/** These continue across a gap. A robot that waits before and after one may have charged in between. */
function isLasting({ kind, reason }: Spell): boolean {
  return kind === 'parked' ? Boolean(reason) : kind !== 'wait';
}

function isSame(one: Spell, other: Spell): boolean {
  return (['kind', 'pad', 'reason', 'working'] as const).every(
    (field) => (one[field] ?? null) === (other[field] ?? null),
  );
}

function activityOf(member: RobotView | PadView): Finding {
  if (member.unknown !== undefined || isUnheard(member)) return undefined;
  if (member.online === false) return { kind: 'offline' };
  if ('queue' in member) return null;
  const { waiting, wait, phase, parkedBy, working } = member;
  // Taking turns is part of parking, and a cable has its own alarm.
  if ((parkedBy && (waiting?.reason ?? 'queue') === 'queue') || isOnCable(member)) return null;
  if (waiting) return { kind: 'wait', pad: waiting.pad, reason: waiting.reason, working };
  // Robots of the first release report no reason.
  if (wait) return { kind: 'wait', pad: wait.pad, reason: 'queue', working };
  return phase === 'parked' && !isStranded(member) ? { kind: 'parked' } : null;
}

function parkingOf({ phase, disabled, parkedBy }: RobotView): Finding {
  if (phase === null) return undefined;
  const reason = disabled ? DISABLED : parkedBy;
  return reason ? { kind: 'parked', reason } : null;
}

function holdOf(member: RobotView | PadView): Finding {
  const isPad = 'queue' in member;
  if (isPad ? member.service !== 'open' : member.held && !member.disabled) return { kind: 'hold' };
  return (isPad && isPassive(member) ? member.fence : member.phase) === null ? undefined : null;
}
