/** Applies the decision to leave, and records what each visit has shown: backoffs, alarms and rates. */
import type { AlarmCode, LeaveReason, Member, PadIndex } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import {
  type ChargeProgress,
  type ChargeVerdict,
  hasLostGain,
  stallTimes,
} from '../battery/charge-verdict.ts';
import { ChargeWatch } from '../battery/charge-watch.ts';
import { LOAD_SETTLES, SAME_LEVEL } from '../battery/gauge.ts';
import type { Learned } from '../battery/learned.ts';
import type { Activity } from '../battery/rates.ts';
import { midpointOf, WORTHWHILE_PERCENT } from '../charging/levels.ts';
import { decideLeave, goalAt } from '../decisions/leave.ts';
import type { View } from '../member/step.ts';
import { EVERY_PAD, type PadFailures } from '../queue/pad-failures.ts';
import type { DemandRecord } from './demand.ts';
import type { LiveSituation, SituationView } from './live-situation.ts';
import type { TurnRecord } from './turn-record.ts';

interface Parts {
  readonly member: View<Member, 'isRenewalOverdue'>;
  readonly situation: SituationView & Pick<LiveSituation, 'outdate'>;
  readonly demand: View<DemandRecord, 'isTopUp' | 'update'>;
  readonly record: TurnRecord;
  readonly failures: PadFailures;
  readonly alarms: Pick<ActiveAlarms, 'has' | 'set'>;
}

/** After this many visits without progress, the next one allows for a much larger battery. */
const DOUBTED_AFTER = 3;
/** The first backoff after a failed approach equals the length of that turn, up to this limit. */
const MAX_FIRST_BACK_OFF_MS = 120_000;
const NEVER = Number.POSITIVE_INFINITY;

export class ChargeSession {
  /** When `review` must run again without new input, and when the robot expects to leave. */
  plan: { readonly dueMs: number; readonly expectedAtMs: number | null } | null = null;
  /** A visit has ended, and the gauge has yet to show its result. */
  private pending: { readonly wasTimed: boolean; readonly wasPlanned: boolean } | null = null;
  /** What to raise if the last charge has gained nothing. A pause or an alarm of the body excuses the pad. */
  private blame: AlarmCode | null = 'no-charge';
  /** The estimator has learned something that is not saved yet. */
  private hasNews = false;
  private readonly watch: ChargeWatch;
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
    this.watch = new ChargeWatch(parts.situation.battery, parts.situation.settleMs);
  }

  /** Whether the current visit has charged the battery. */
  get hasGained(): boolean {
    return this.watch.visit?.hasGained ?? false;
  }

  /** The current visit has made no progress for so long that charging has probably stopped. */
  get isStalling(): boolean {
    if (this.watch.visit?.isTimed) return !this.parts.situation.battery.cycle.timer?.flows;
    return !this.watch.visit || this.parts.situation.nowMs >= stallTimes(this.progress).doubtAtMs;
  }

  /** Why the robot neither charges nor is ready, if it waits for its own battery. */
  get waitsFor(): 'charger' | 'gauge' | null {
    const { situation, record } = this.parts;
    const { battery, report } = situation;
    if (!this.watch.visit)
      return battery.isSettling && report.needPercent !== undefined ? 'gauge' : null;
    const isOff = report.charging === null ? this.isStalling : !report.charging;
    return isOff && this.hasGained && !record.isOnStandby ? 'charger' : null;
  }

  private get progress(): ChargeProgress {
    const { situation, record, failures } = this.parts;
    const { battery, levels, nowMs } = situation;
    const { pad, sinceMs } = this.watch.visit!;
    const isPadKnown = failures.has(pad) || battery.hasChargedOn(pad);
    const turnSinceMs = record.start?.atMs ?? sinceMs;
    return this.watch.progress({ turnSinceMs, isPadKnown, staleMs: levels.staleMs }, nowMs);
  }

  forget(): void {
    this.pending = null;
  }

  /** Learns from the latest report. `activity` is what the battery was being used for. */
  observe(activity: Activity): void {
    const { watch } = this;
    const { situation, record, failures, alarms } = this.parts;
    const { report, nowMs } = situation;
    // The trickle on standby says nothing about the charge rate.
    watch.observe(report, record.isOnStandby ? null : activity, nowMs);
    record.observe(report, activity === 'resting', nowMs);
    if (watch.visit?.hasGained) this.noteGain(watch.visit.pad);
    if (watch.isKnownToPause) record.noteSlip(false);
    if (!record.isGaugeFlat && alarms.has('charge', 'gauge-stuck')) alarms.set('charge', null);
    const result = situation.battery.review.takeResult();
    this.hasNews ||= result !== null;
    if (result?.hasWorked) this.noteGain(result.pad);
    else if (result?.hasWorked === false && this.blame) {
      failures.noteFailure(result.pad, result.tookMs, nowMs);
      this.noteNoGain(result.pad, this.blame, null);
    }
  }

  begin(pad: PadIndex): void {
    const { report, nowMs } = this.parts.situation;
    this.watch.begin(report, pad, nowMs);
  }

  /** Returns why the docked robot leaves now, or null if it stays. */
  review(pad: PadIndex, isLeased: boolean, mayStandBy: boolean): LeaveReason | null {
    const { watch } = this;
    const { situation, member, record, demand, alarms } = this.parts;
    const { levels, nowMs } = situation;
    const outlook = situation.outlookOf(pad);
    // While an edited program starts, the level stands still, which says nothing about the charge.
    watch.noteReachability(!member.isRenewalOverdue(pad) && !situation.report.isStarting, nowMs);
    if (record.isOnStandby && levels.standbyPower === false) {
      const hasLost = this.progress.lostPercent >= WORTHWHILE_PERCENT;
      if (!hasLost && goalAt(situation, outlook) <= record.goal) return mayStandBy ? null : 'done';
      this.begin(pad);
    }
    const { progress } = this;
    const { reason, atMs, goal, expectedAtMs } = decideLeave(
      situation,
      outlook,
      progress,
      record.isCalled,
    );
    const verdict = nowMs < atMs ? 'stay' : reason;
    watch.noteVerdict(verdict, progress, nowMs);
    this.hasNews ||= situation.battery.limit !== progress.limit;
    record.noteVerdict(verdict, goal, mayStandBy);
    const doubtAtMs =
      watch.isPauseUnclear && !demand.isTopUp ? stallTimes(progress).doubtAtMs : NEVER;
    if (nowMs >= doubtAtMs && !alarms.has('charge')) alarms.set('charge', 'charge-paused', pad);
    const dueMs = Math.min(...[atMs, doubtAtMs].filter((ms) => ms > nowMs));
    this.plan = { dueMs, expectedAtMs };
    if (verdict === 'stay') return null;
    // A switched pad has cut the power with the lease, which is no fault.
    if (!isLeased && ['no-charge', 'stalled', 'slipped'].includes(verdict)) return 'not-renewed';
    const leaves = this.conclude(verdict, pad, progress);
    return record.isOnStandby ? null : leaves;
  }

  private conclude(verdict: ChargeVerdict, pad: PadIndex, progress: ChargeProgress): LeaveReason {
    const { record, alarms, situation } = this.parts;
    const hasSlipped =
      verdict === 'slipped' || (verdict === 'share' && hasLostGain(progress, situation.nowMs));
    const hasHeld = this.hasGained && progress.lostPercent <= 0 && verdict !== 'stalled';
    if (hasSlipped || hasHeld) {
      record.noteSlip(hasSlipped);
      alarms.set('contacts', record.defect === 'slipping' ? 'charge-interrupted' : null, pad);
    }
    switch (verdict) {
      case 'slipped':
        return verdict;
      case 'paused':
      case 'stalled':
        this.noteStall(pad, progress, null);
        return 'paused';
      case 'no-charge':
      case 'gauge-not-rising':
      case 'charger-weak':
        this.noteStall(pad, progress, verdict);
        return 'no-charge';
      default:
        // A visit that is too short to blame anything still costs the priority.
        if (verdict === 'share' && !this.hasGained && !record.defect)
          record.noteFruitless({ sinceMs: progress.visit.sinceMs, blamed: null });
        return verdict === 'timed' ? 'gauge-lost' : 'done';
    }
  }

  /** A paused battery would pause anywhere, so it backs off from all pads. */
  private noteStall(pad: PadIndex, progress: ChargeProgress, code: AlarmCode | null): void {
    const { situation, failures } = this.parts;
    const { isPaused, noCurrentAtMs, flowedMs, sinceMs } = progress.visit;
    const hasGained = progress.visit.hasGained || !!progress.slip?.hasGained;
    const delayMs = stallTimes(progress)[code === 'gauge-not-rising' ? 'flatMs' : 'noCurrentMs'];
    const times = failures.noteFailure(
      isPaused ? EVERY_PAD : pad,
      delayMs,
      situation.nowMs,
      hasGained,
    );
    if (
      code === 'no-charge' &&
      noCurrentAtMs === null &&
      times === DOUBTED_AFTER &&
      !situation.defect
    )
      situation.battery.rates.doubtCharging();
    // Without an alarm, a battery that has enough may just be full.
    const isFruitless = code !== null || !(isPaused || hasGained || this.hasEnough);
    const mayBeGauge = noCurrentAtMs === null || flowedMs > 0 || this.parts.record.isGaugeFlat;
    // Waiting robots may end every visit before it has shown the cause.
    const isDead = times > 1 && flowedMs === 0;
    if (isFruitless)
      this.noteNoGain(pad, code ?? (isDead ? 'no-charge' : null), mayBeGauge ? sinceMs : null);
    situation.outdate();
  }

  /** `flatSinceMs` is the start of a visit that a stuck gauge could explain; otherwise null. */
  private noteNoGain(pad: PadIndex, code: AlarmCode | null, flatSinceMs: number | null): void {
    const { record, failures, alarms } = this.parts;
    const isOwnFault = failures.chargesOnlyOthers(pad);
    failures.noteFruitless(pad);
    // Once the robot is known to be at fault, it blames no other pad.
    if (record.defect === 'contacts' || alarms.has('charge', 'gauge-stuck')) return;
    const isGauge = isOwnFault && flatSinceMs !== null && record.isGaugeFlat;
    const isContacts = isOwnFault && !isGauge && code === 'no-charge';
    const blamed = isGauge ? 'gauge-stuck' : isContacts ? 'contacts-failed' : code;
    if (blamed) alarms.set('charge', blamed, pad);
    if (isContacts || flatSinceMs !== null)
      record.noteFruitless({ sinceMs: flatSinceMs ?? 0, blamed });
  }

  private noteGain(pad: PadIndex): void {
    const { record, failures, alarms } = this.parts;
    failures.noteSuccess(pad);
    record.noteFruitless(null);
    alarms.set('charge', null);
  }

  noteFailedApproach(pad: PadIndex): void {
    const { situation, record, failures } = this.parts;
    const { nowMs, settleMs } = situation;
    // A program may fail immediately, and every turn costs saves.
    const spentMs = Math.max(settleMs, nowMs - (record.start?.atMs ?? nowMs));
    failures.noteFailure(pad, Math.min(spentMs, MAX_FIRST_BACK_OFF_MS), nowMs);
    situation.outdate();
  }

  forgetFailures(): void {
    const { situation, failures } = this.parts;
    for (const { pad } of situation.pads) failures.noteSuccess(pad);
    situation.outdate();
  }

  /** The robot is off the contacts, or about to leave them. */
  end(): void {
    const { visit } = this.watch;
    const { battery, settleMs } = this.parts.situation;
    const { timed, timer } = battery.cycle;
    const wasTimed = !!visit && timed !== null;
    // After a restart on the pad, the lifted reading ends the charge before its timer has run.
    const wasPlanned =
      wasTimed && battery.followsVoltage && timer!.flowedMs > LOAD_SETTLES * settleMs;
    if (this.hasGained || wasTimed) this.pending = { wasTimed, wasPlanned };
    if (visit)
      this.blame = visit.alarm !== null ? 'charge-paused' : visit.isPaused ? null : 'no-charge';
    this.plan = null;
    this.watch.end();
  }

  get hasEnough(): boolean {
    const { battery, levels } = this.parts.situation;
    return (battery.percent ?? 0) > midpointOf(levels);
  }

  /** Reviews the last visit once the robot is away and its gauge has settled. Returns what to save. */
  takeLearned(): Learned | null {
    const { situation, record, demand } = this.parts;
    const { battery, nowMs } = situation;
    const { hasNews } = this;
    this.hasNews = false;
    if (!this.pending || record.start || battery.isSettling || battery.percent === null)
      return hasNews ? battery.learned : null;
    const { percent, limit, followsVoltage } = battery;
    if (this.pending.wasTimed || followsVoltage) {
      const top = followsVoltage ? battery.cycle.chargedTo : percent;
      const isAtLimit = record.verdict === 'limit' || top >= (limit ?? 100) - SAME_LEVEL;
      record.correctLastVisit({ percent, atMs: nowMs }, isAtLimit ? 100 : percent + SAME_LEVEL);
      // A wrong or missing reading has ended the charge far too early.
      if (record.wasMeantFull && !this.hasEnough && !isAtLimit && !this.pending.wasPlanned)
        demand.update({ isUnfinished: true });
    }
    this.pending = null;
    return battery.learned;
  }
}
