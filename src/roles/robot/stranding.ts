/**
 * Keeps a robot that cannot get away from a pad from running empty there, and reports when it is in
 * another robot's way. The robot holds a lease only for its power. It runs no charging session, whose
 * every verdict would be to leave.
 */
import {
  dockedLeaseOf,
  type MemberInput,
  type PadIndex,
  type PadUse,
} from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import { WORTHWHILE_PERCENT } from '../charging/levels.ts';
import { mayClaim } from '../decisions/pad.ts';
import { isFull } from '../decisions/situation.ts';
import type { View } from '../member/step.ts';
import type { ChargeSession } from './charge-session.ts';
import type { DemandRecord } from './demand.ts';
import type { DockingAlarms } from './docking-alarms.ts';
import { type Facts, mayRequest } from './guards.ts';
import type { SituationView } from './live-situation.ts';
import type { Occupancy } from './occupancy.ts';
import type { RobotMotion } from './robot-motion.ts';
import type { Turn } from './robot-state.ts';
import { Debounced } from './sensors.ts';
import type { TurnRecord } from './turn-record.ts';

interface Parts extends Facts {
  readonly situation: SituationView;
  readonly occupancy: View<Occupancy, 'pad' | 'recordedPad' | 'blocked'>;
  readonly motion: View<RobotMotion, 'deadline' | 'stop' | 'cleared'>;
  readonly demand: View<DemandRecord, 'current' | 'update'>;
  readonly record: Facts['record'] & Pick<TurnRecord, 'begin'>;
  readonly session: Facts['session'] & Pick<ChargeSession, 'forgetFailures'>;
  readonly dockingAlarms: Facts['dockingAlarms'] & Pick<DockingAlarms, 'forgetMisses'>;
  readonly alarms: View<ActiveAlarms, 'id' | 'set'>;
  readonly graceMs: number;
}

/** In multiples of `settleMs`. Power lifts a voltage gauge, which would make the relay chatter. */
const SWITCH_SETTLES = 40;
const NEVER = Number.POSITIVE_INFINITY;

export class Stranding {
  /** The pad that the robot has requested while it is stranded. */
  private asked: PadIndex | null = null;
  private announced: { readonly use: PadUse; readonly untilMs: number } | null = null;
  /** The blocked pad that another robot needs. */
  private readonly needed = new Debounced<PadIndex | null>(null);
  private wasStranded = false;
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  /** When the robot must decide again without new input; infinite for never. */
  get dueMs(): number {
    return this.needed.dueMs;
  }

  /** The body cannot leave, or its way out has been blocked for so long that it must dock again. */
  get mustStay(): boolean {
    const { situation, motion } = this.parts;
    const { isStranded, place } = situation.report;
    if (isStranded) return place === 'docked' || place === 'leaving';
    return motion.deadline.repeats > 0 && this.padToDockOn !== null;
  }

  /** The pad in front of the body, if the robot should drive onto it now. */
  get padToDockOn(): PadIndex | null {
    const { situation, member } = this.parts;
    const { report, levels, demand, isParked } = situation;
    const { place, reachablePad: pad, batteryPercent } = report;
    if (place !== 'leaving' || pad === undefined || !mayRequest(this.parts)) return null;
    const isLow = (batteryPercent ?? NEVER) <= levels.requestBelow;
    const isWanted = isLow || demand.command === 'standing' || (isParked && !!report.isStranded);
    return isWanted && mayClaim(situation, pad) && !member.isOccupied(pad) ? pad : null;
  }

  /** Prepares to dock again, and returns the turn for that. The short drive counts as no trip. */
  beginVisit(turn: Turn): Turn {
    const { situation, demand, record, motion } = this.parts;
    demand.update({ reason: demand.current.command ? 'command' : 'low' });
    record.begin(situation.report, 'rest', situation.nowMs);
    motion.cleared();
    return { ...turn, approaches: 0, hasDocked: true };
  }

  /** Returns the inputs for the protocol that obtain or use a lease. */
  stay(leased: Turn | null): MemberInput[] {
    const { situation, motion, alarms, occupancy } = this.parts;
    const { isStranded, place } = situation.report;
    if (isStranded) {
      alarms.set('pad', null);
      motion.deadline.cleared();
    }
    // The body must not set out by itself, because a docked robot gives up its corridors.
    if (place === 'docked') motion.stop();
    if (!leased) return this.requestLease();
    if ((occupancy.pad ?? leased.pad) === leased.pad) return this.useLease(leased.pad);
    return [{ type: 'leave', pad: leased.pad, reason: 'missed-dock' }];
  }

  noteGrant(): void {
    this.asked = null;
  }

  /** Requests a lease where it is of use. That moves no docked body, so a hold does not prevent it. */
  private requestLease(): MemberInput[] {
    const { situation, occupancy } = this.parts;
    // Without a pose, the pad that the robot never left is worth a try. It may have been carried to
    // another one, so it keeps blocking them all. An overheard record fades, so the choice stays.
    const near =
      situation.report.place === 'docked'
        ? (occupancy.pad ?? this.asked ?? occupancy.recordedPad)
        : this.padToDockOn;
    const pad = situation.pads.some((fitting) => fitting.pad === near) ? near : null;
    if (pad === this.asked) return [];
    const withdrawal = this.end();
    this.asked = pad;
    return pad === null ? withdrawal : [...withdrawal, { type: 'want', pad, urgency: 0 }];
  }

  /** Tells the pad whether to supply power. Neither use makes it expect a current. */
  private useLease(pad: PadIndex): MemberInput[] {
    const { situation, demand } = this.parts;
    const { nowMs, settleMs } = situation;
    const { announced } = this;
    if (isFull(situation) && demand.current.command) demand.update({ command: null });
    const use = this.needsPower ? 'top-up' : 'standby';
    if (announced && (use === announced.use || nowMs < announced.untilMs)) return [];
    this.announced = { use, untilMs: nowMs + SWITCH_SETTLES * settleMs };
    return [{ type: 'docked', pad, use }];
  }

  /** The estimate of a voltage gauge's level assumes that power flows, so the reading counts too. */
  private get needsPower(): boolean {
    const { battery, levels, targets, report } = this.parts.situation;
    if (report.place !== 'docked') return false;
    const level = Math.min(battery.percent ?? 0, battery.gauge.level ?? 0);
    const margin = this.announced?.use === 'top-up' ? 0 : WORTHWHILE_PERCENT;
    return levels.standbyPower !== false || level < targets.chargeTo - margin;
  }

  /** Returns the withdrawal of the request, if there is one. */
  end(): MemberInput[] {
    const { asked: pad } = this;
    this.asked = null;
    this.announced = null;
    return pad === null ? [] : [{ type: 'cancel', pad }];
  }

  /** Turns that failed without navigation say nothing about a pad, so its return ends all backoffs. */
  noteReport(): void {
    const { situation, session, dockingAlarms } = this.parts;
    const { isStranded = false } = situation.report;
    if (this.wasStranded && !isStranded) {
      session.forgetFailures();
      dockingAlarms.forgetMisses();
    }
    this.wasStranded = isStranded;
  }

  /** A waiting robot gets time to choose another pad, and to restart without clearing the alarm. */
  updateAlarm(leased: Turn | null): void {
    const { situation, occupancy, alarms, graceMs } = this.parts;
    const { report, timing, nowMs } = situation;
    const { needed } = this;
    if (!report.isStranded || report.place === 'away') needed.update(null, 0, nowMs);
    else {
      const blocked = leased ? [leased.pad, ...occupancy.blocked] : occupancy.blocked;
      const awaited = blocked.filter((pad) => situation.outlookOf(pad).queue.length > 0);
      const delayMs = needed.value === null ? graceMs : graceMs + dockedLeaseOf(timing);
      needed.update(awaited[0] ?? null, delayMs, nowMs);
    }
    if (needed.value === null) alarms.set('stranded', null);
    else {
      const reason = `${alarms.id} cannot navigate, so it is blocking pad ${situation.padId(needed.value)}, which another robot needs`;
      alarms.set('stranded', 'blocking-pad', needed.value, reason);
    }
  }
}
