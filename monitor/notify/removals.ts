/**
 * Reports each member that leaves monitoring, once. Its alarms end with it, and the monitor knows
 * of a removal only from what members publish.
 */

import { advise, roost } from '../../src/protocol/fix.ts';
import { isHeard } from '../view/alarm-end.ts';
import type { AlarmGroup } from '../view/alarm-groups.ts';
import { alarmFields, fixFields } from '../view/alarm-records.ts';
import { STEP_MS } from '../view/fold/maintenance-steps.ts';
import { isPassive } from '../view/guards.ts';
import { isRemoved, memberOf, namesOf } from '../view/members.ts';
import type { AlarmView, SwarmView } from '../view/view.ts';

interface Removal {
  /** The number of updates that found the member removed. Short removals add up. */
  updates: number;
  readonly sinceMs: number;
  seenMs: number;
  isReported: boolean;
}

/** Long enough for all retained states to arrive, and for the member's alarms to clear first. */
const WAIT_UPDATES = 15;
/** The retained states arrive within this time. Until then, a removed member may seem to belong. */
const RETAINED_MS = 2000;
const REPORT_EVERY_MS = 60_000;
/** A member that keeps leaving and returning is reported only once. */
const FORGET_MS = 10 * 60_000;

export class Removals {
  private readonly watched: Set<string>;
  /** Listed members that this run has not seen in the swarm, so they may be waiting to be added. */
  private readonly unseen: Set<string>;
  private readonly removals = new Map<string, Removal>();
  private nextReportMs = Number.NEGATIVE_INFINITY;

  /** `listed` are the members in the swarm file, which may have been removed before this run. */
  constructor(listed: readonly string[], reported: readonly string[], nowMs: number) {
    this.watched = new Set(listed);
    this.unseen = new Set(listed);
    for (const id of reported)
      this.removals.set(id, { updates: 0, sinceMs: nowMs, seenMs: nowMs, isReported: true });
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
      const first = { updates: 0, sinceMs: nowMs, seenMs: nowMs, isReported: false };
      const removal = this.removals.getOrInsert(id, first);
      removal.updates += 1;
      removal.seenMs = nowMs;
      if (removal.isReported || removal.updates < WAIT_UPDATES || nowMs < this.nextReportMs)
        continue;
      if (this.mayBeNew(id, view, nowMs - removal.sinceMs)) continue;
      removal.isReported = true;
      due.push(id);
      if (!member) this.watched.delete(id);
    }
    for (const [id, { seenMs }] of this.removals)
      if (nowMs - seenMs >= FORGET_MS) this.removals.delete(id);
    if (due.length > 0) this.nextReportMs = nowMs + REPORT_EVERY_MS;
    return due.map((id) => ({ cause: noticeOf(id, view), consequences: [] }));
  }

  /** A robot that is never added reports that itself. */
  private mayBeNew(id: string, view: SwarmView, outsideMs: number): boolean {
    if (memberOf(view, id)?.alarms?.some(({ code }) => code === 'not-a-member')) return true;
    const isWaiting = memberOf(view, id)?.online !== false;
    return isWaiting && this.unseen.has(id) && outsideMs < STEP_MS;
  }

  /** A member counts once it has a state or is missed, even if the swarm file does not list it. */
  private watch(alarms: readonly AlarmView[], view: SwarmView): void {
    const see = (id: string): void => {
      this.watched.add(id);
      this.unseen.delete(id);
    };
    const hasAllStates = view.atMs - view.broker.sinceMs >= RETAINED_MS;
    for (const members of [view.robots, view.pads])
      for (const member of Object.values(members)) {
        const isKnown = member.boot !== null || ('guard' in member && isPassive(member));
        if (!isRemoved(member) && (isHeard(member, view) || (hasAllStates && isKnown)))
          see(member.id);
      }
    for (const { kind, code, member } of alarms)
      if (kind === 'member-silent' && code !== 'member-never-connected' && member !== null)
        see(member);
  }
}

function noticeOf(id: string, view: SwarmView): AlarmView {
  const kind = Object.hasOwn(view.pads, id) ? 'pads' : 'robots';
  return {
    ...alarmFields('member-removed', { kind, id, zone: memberOf(view, id)?.zone ?? null }),
    sinceMs: view.atMs,
    text: `${namesOf(view)(id)} was removed from monitoring, because it is not a member of the swarm`,
    ...fixFields(
      advise`If you removed it, no action is needed. Otherwise, check ${id}, and run ${roost(kind === 'pads' ? 'member replace' : 'member add', id)} to bring it back.`,
    ),
  };
}
