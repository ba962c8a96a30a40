/** Passes the members' views to their spells and activities, once the view has caught up after a gap. */

import { isPassive } from '../view/guards.ts';
import type { Changes, RecordedFold } from '../view/records.ts';
import type { PadView, RobotView } from '../view/view.ts';
import { ActivityRecorder } from './activities.ts';
import { RowWriter } from './clock.ts';
import type { Statements } from './rows.ts';
import { SpellRecorder } from './spells.ts';
import type { WatchRecorder } from './watches.ts';

export class MemberRecorder extends RowWriter {
  readonly spells = new SpellRecorder(this.rows, this.clock);
  readonly activities = new ActivityRecorder(this.rows, this.clock);
  /** The end of the last gap, in running time. */
  private watchedMs: number | null = null;
  private hasCaughtUp = false;
  /** The view still has states from before the gap, which is not so after a start. */
  private hasLeftovers = false;
  /** The members whose condition is known since the gap, and from what kind of message. */
  private readonly known = new Map<string, 'heard' | 'retained'>();

  begin(statements: Statements): void {
    this.spells.begin(statements);
    this.activities.begin(statements);
  }

  /** A gap has begun at `sinceMs`, in running time. */
  interrupt(sinceMs: number): void {
    this.spells.spans.interrupt(sinceMs);
    this.activities.spans.interrupt(sinceMs);
    this.hasLeftovers = true;
  }

  take(fold: RecordedFold, changes: Changes | null, watches: WatchRecorder, atMs: number): void {
    const watchedMs = watches.sinceMs;
    const isFirst = watchedMs !== this.watchedMs;
    if (isFirst) this.known.clear();
    this.watchedMs = watchedMs;
    const hadCaughtUp = this.hasCaughtUp && !isFirst;
    this.hasCaughtUp = watches.hasCaughtUp;
    this.takeAll(changes, hadCaughtUp, atMs);
    // A member that has not changed since before the gap is in no `changes`.
    if (isFirst || this.hasCaughtUp !== hadCaughtUp) this.takeAll(fold.view(), hadCaughtUp, atMs);
  }

  private takeAll(members: Omit<Changes, 'atMs'> | null, hadCaughtUp: boolean, atMs: number): void {
    const { robots = {}, pads = {} } = members ?? {};
    for (const id in robots) this.takeOne(id, robots[id] ?? null, hadCaughtUp, atMs);
    for (const id in pads) this.takeOne(id, pads[id] ?? null, hadCaughtUp, atMs);
  }

  private takeOne(
    id: string,
    member: RobotView | PadView | null,
    hadCaughtUp: boolean,
    atMs: number,
  ): void {
    const before = this.known.get(id);
    const heardAtMs = member?.heardAtMs ?? Number.NEGATIVE_INFINITY;
    const isHeard = before === 'heard' || this.clock.runningAt(heardAtMs) >= this.watchedMs!;
    const isOffline = member?.online === false;
    const hasNoState = member !== null && 'queue' in member && isPassive(member);
    const isCurrent = isHeard || hasNoState || !(this.hasLeftovers || member?.stale);
    if (member && (isCurrent || isOffline)) this.known.set(id, isHeard ? 'heard' : 'retained');
    else this.known.delete(id);
    // The first state after a gap may show a change of any age.
    const isSure = before === 'heard' || (hadCaughtUp && before === 'retained');
    this.spells.take(id, member, atMs, {
      isCurrent,
      isSure,
      confirms: isHeard || this.hasCaughtUp,
    });
    if (member && 'queue' in member) return;
    this.activities.take(id, isCurrent || isOffline ? member : null, atMs, isSure);
  }
}
