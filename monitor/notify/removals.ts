/**
 * Reports each member that leaves monitoring, once. Its alarms end with it, and the monitor knows
 * of a removal only from what members publish.
 */

import { isHeard } from '../view/alarm-end.ts';
import type { AlarmGroup } from '../view/alarm-groups.ts';
import { alarmFields } from '../view/alarm-records.ts';
import { isRemoved, memberOf, namesOf } from '../view/members.ts';
import type { AlarmView, SwarmView } from '../view/view.ts';

interface Removal {
  /** The number of updates that found the member removed. Short removals add up. */
  updates: number;
  seenMs: number;
  isReported: boolean;
}

/** Long enough for all retained states to arrive, and for the member's alarms to clear first. */
const WAIT_UPDATES = 15;
const REPORT_EVERY_MS = 60_000;
/** A member that keeps leaving and returning is reported only once. */
const FORGET_MS = 10 * 60_000;

export class Removals {
  private readonly watched: Set<string>;
  private readonly removals = new Map<string, Removal>();
  private nextReportMs = Number.NEGATIVE_INFINITY;

  /** `listed` are the members in the swarm file, which may have been removed before this run. */
  constructor(listed: readonly string[], reported: readonly string[], nowMs: number) {
    this.watched = new Set(listed);
    for (const id of reported)
      this.removals.set(id, { updates: 0, seenMs: nowMs, isReported: true });
  }

  get reported(): string[] {
    return [...this.removals].flatMap(([id, { isReported }]) => (isReported ? id : []));
  }

  /** Call once a second. Returns the notices that are due. */
  update(alarms: readonly AlarmView[], view: SwarmView, nowMs: number): AlarmGroup[] {
    if (!view.broker.up) return [];
    this.watch(alarms, view);
    const due: string[] = [];
    for (const id of this.watched) {
      const member = memberOf(view, id);
      if (member && !isRemoved(member)) continue;
      const removal = this.removals.get(id) ?? { updates: 0, seenMs: nowMs, isReported: false };
      this.removals.set(
        id,
        Object.assign(removal, { updates: removal.updates + 1, seenMs: nowMs }),
      );
      if (removal.isReported || removal.updates < WAIT_UPDATES || nowMs < this.nextReportMs)
        continue;
      removal.isReported = true;
      due.push(id);
      if (!member) this.watched.delete(id);
    }
    for (const [id, { seenMs }] of this.removals)
      if (nowMs - seenMs >= FORGET_MS) this.removals.delete(id);
    if (due.length > 0) this.nextReportMs = nowMs + REPORT_EVERY_MS;
    return due.map((id) => ({ cause: noticeOf(id, view), consequences: [] }));
  }

  /** A member that the swarm file does not list counts once it has been heard or missed. */
  private watch(alarms: readonly AlarmView[], view: SwarmView): void {
    for (const members of [view.robots, view.pads])
      for (const member of Object.values(members))
        if (!isRemoved(member) && isHeard(member, view)) this.watched.add(member.id);
    for (const { kind, member } of alarms)
      if (kind === 'member-silent' && member !== null) this.watched.add(member);
  }
}

function noticeOf(id: string, view: SwarmView): AlarmView {
  const kind = Object.hasOwn(view.pads, id) ? 'pads' : 'robots';
  return {
    ...alarmFields('member-removed', { kind, id, zone: memberOf(view, id)?.zone ?? null }),
    sinceMs: view.atMs,
    text: `${namesOf(view)(id)} was removed from monitoring, because it is not a member of the swarm`,
    mend: `If you removed it, no action is needed. Otherwise, check ${id}, and run "roost member replace ${id}" to bring it back.`,
  };
}
