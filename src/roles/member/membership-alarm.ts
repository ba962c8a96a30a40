/** Keeps an alarm raised for as long as a robot is not a member, or cannot vote. */
import {
  type Alarm,
  codesWith,
  isMember,
  isRobotMember,
  type Member,
} from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';

/** The protocol reports each of these once, when it finds out. */
const CAUSES = new Set(codesWith('voteless'));

/** Time for the command that has started a new robot to add it, and for the robot to hear of that. */
const ADDING_BEATS = 40;

export class MembershipAlarm {
  /** When `update` must be called again; infinite for never. */
  dueMs = Number.POSITIVE_INFINITY;
  private cause: Alarm | null = null;
  private startedAtMs: number | null = null;
  private readonly facts: Member['facts'];
  private readonly alarms: ActiveAlarms;

  constructor({ facts }: Member, alarms: ActiveAlarms) {
    this.facts = facts;
    this.alarms = alarms;
  }

  /** Takes over an alarm event if it explains why the robot cannot vote. Returns whether it did. */
  take(alarm: Alarm): boolean {
    if (!CAUSES.has(alarm.code)) return false;
    this.cause = alarm;
    return true;
  }

  update(nowMs: number): void {
    const { roster, self, votes, durable, timing } = this.facts;
    const { alarms, cause } = this;
    this.startedAtMs ??= nowMs;
    this.dueMs = Number.POSITIVE_INFINITY;
    if (votes) this.cause = null;
    if (!votes && isRobotMember(roster, self)) {
      const code = cause?.code ?? (durable.standing === 'joining' ? null : 'state-lost');
      alarms.set('member', code, null, cause?.reason);
    } else if (isMember(roster, self) || this.wasRemoved) alarms.set('member', null);
    else {
      const atMs = this.startedAtMs + ADDING_BEATS * timing.beatMs;
      if (nowMs < atMs) this.dueMs = atMs;
      else alarms.set('member', 'not-a-member');
    }
  }

  private get wasRemoved(): boolean {
    const { durable, self } = this.facts;
    return (durable.changes ?? []).some(
      ({ change }) => change.do === 'remove' && change.place === self,
    );
  }
}
