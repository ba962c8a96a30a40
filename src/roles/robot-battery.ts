/**
 * The robot role's view of its battery. Combines the latest report, the planner's estimates and the
 * pads' queues into charging decisions and battery alarms.
 */
import {
  isCorridor,
  type LeaveReason,
  type Member,
  memberId,
  type PadFacts,
  type PadIndex,
  type Urgency,
} from '../protocol/index.ts';
import type { BodyCommand, BodyReport } from './body.ts';
import { ChargePlanner } from './charging/charge-planner.ts';
import type { QueueDemand } from './charging/charge-verdict.ts';
import { targetPercent } from './charging/charge-verdict.ts';
import type { Activity } from './charging/consumption.ts';
import type { Gauge } from './charging/gauge.ts';
import {
  type ChargingSettings,
  isCritical,
  isGaugeLost,
  SETTLE_MS,
  urgencyOf,
} from './charging/levels.ts';
import { choosePad, type PadOffer, weightOf } from './charging/pad-selection.ts';
import { MAX_URGENCY, type Need, POLICIES, type Policy } from './charging/policy.ts';
import type { RobotAlarms } from './robot-alarms.ts';
import type { Phase } from './role.ts';

/** A second request is worth its frames only if it gains this many queue positions. */
const MIN_POSITIONS_GAINED = 2;
/** A rise of this much without charging shows that the request was caused by a dip. */
const RECOVERED_PERCENT = 5;
/** A gauge that sags under every load would otherwise keep the robot from ever charging. */
const MAX_WITHDRAWALS = 3;
/** A gauge is frozen when work that usually takes this much has not moved it. */
const FROZEN_PERCENT = 30;
/** Bounds on that time, in multiples of `settleMs`: ten minutes and four hours by default. */
const FROZEN_SETTLES = { min: 200, max: 4800 } as const;

export class RobotBattery implements Need {
  readonly planner: ChargePlanner;
  /** The level is so low that the robot must park. */
  isCritical = false;
  /** When the gauge will count as frozen unless it moves; infinite for never. */
  frozenAtMs = Number.POSITIVE_INFINITY;
  private workingSinceMs: number | null = null;
  private askedAtPercent = 0;
  private withdrawals = 0;
  private readonly gauge: Gauge;
  private readonly levels: ChargingSettings;
  private readonly alarms: RobotAlarms;
  private readonly policy: Policy;
  private report: BodyReport;

  constructor(levels: ChargingSettings, alarms: RobotAlarms, gauge: Gauge, report: BodyReport) {
    this.gauge = gauge;
    this.levels = levels;
    this.policy = POLICIES[levels.policy ?? 'level'];
    this.alarms = alarms;
    this.planner = new ChargePlanner(levels);
    this.report = report;
  }

  get percent(): number | null {
    return this.report.batteryPercent;
  }

  /** The gauge is broken, so the level is unknown. */
  get isUnknown(): boolean {
    return isGaugeLost(this.report);
  }

  /** Why a `charge` command must be refused; null if it is allowed. */
  get whyNotCharge(): string | null {
    if (this.isUnknown) return `the robot could not tell when it is full: ${this.report.alarm}`;
    return this.isFull ? 'the battery is full' : null;
  }

  get isFull(): boolean {
    return (this.percent ?? 0) >= this.levels.chargeTo && !this.gauge.bias.isAboutToFall;
  }

  /** The level is above `requestBelow`, so the robot need not save energy. */
  get isAboveRequestLevel(): boolean {
    return this.percent !== null && this.percent > this.levels.requestBelow;
  }

  get urgency(): Urgency {
    return this.policy.urgencyOf(this);
  }

  get byLevel(): Urgency {
    return urgencyOf(this.percent, this.levels);
  }

  get emptyMs(): number | null {
    return this.planner.emptyMs(this.percent);
  }

  get visitMs(): number | null {
    return this.planner.visitMs;
  }

  get idleShare(): number {
    return this.planner.idleShare;
  }

  /** Whether a waiting robot should repeat its request, whose last urgency was `announced`. */
  isMoreUrgentThan(announced: Urgency): boolean {
    const { urgency } = this;
    return urgency > announced && (this.policy.looksAhead || urgency === MAX_URGENCY);
  }

  /** Learns the duration of other robots' turns from the member's view of the pads. */
  overhear({ pads }: Member, nowMs: number): void {
    this.planner.overheardTurns.observe(pads, nowMs);
  }

  /** Processes a body report. `pad` is the robot's current pad, if any. */
  observe(report: BodyReport, activity: Activity, pad: PadIndex | null, nowMs: number): void {
    this.report = report;
    const isLifted = activity !== 'resting' && this.gauge.bias.isMoving(nowMs);
    this.planner.observe(report, isLifted ? null : activity, nowMs);
    this.isCritical = isCritical(report.batteryPercent, this.levels, this.isCritical);
    if (!this.isCritical) this.alarms.recovered();
    this.alarms.noteBody(report);
    if (pad === null || !this.planner.noteProof(pad)) return;
    this.alarms.charges();
    this.withdrawals = 0;
  }

  /** Raises or clears the alarm about the gauge. */
  watchGauge(isWorking: boolean, nowMs: number): void {
    const { gauge, planner, percent } = this;
    const { settleMs = SETTLE_MS } = this.levels;
    const isWatched = isWorking && percent !== null && settleMs > 0;
    this.workingSinceMs = isWatched ? (this.workingSinceMs ?? nowMs) : null;
    const usualMs = Math.max(
      FROZEN_PERCENT / (planner.drawPerMs ?? 0),
      FROZEN_SETTLES.min * settleMs,
    );
    const sinceMs = Math.max(this.workingSinceMs ?? Number.POSITIVE_INFINITY, gauge.changedAtMs);
    const atMs = sinceMs + Math.min(usualMs, FROZEN_SETTLES.max * settleMs);
    this.frozenAtMs = nowMs < atMs ? atMs : Number.POSITIVE_INFINITY;
    this.alarms.noteGauge(nowMs >= atMs ? 'frozen' : gauge.problem);
  }

  /** Remembers the level at the time of a request, for `shouldWithdraw`. */
  noteRequest(): void {
    this.askedAtPercent = this.percent ?? 0;
  }

  /** Whether to withdraw the request because the level has recovered without charging. */
  shouldWithdraw({ lines }: Member): boolean {
    const { percent, askedAtPercent, withdrawals, planner } = this;
    if ((percent ?? 0) < askedAtPercent + RECOVERED_PERCENT || withdrawals >= MAX_WITHDRAWALS)
      return false;
    if (planner.shouldRequest(percent, lines.maxAhead)) return false;
    this.withdrawals += 1;
    return true;
  }

  /**
   * The pad to request; null if none is needed or all are in backoff. With `resumes`, a pad is
   * needed at any level.
   */
  padToRequest(member: Member, nowMs: number, resumes: boolean): PadIndex | null {
    const { planner, percent } = this;
    if (resumes) return this.bestPad(member, (each) => planner.isBackingOff(each, nowMs));
    // If there is time even for the longest queue, skip the search for the shortest.
    if (!planner.mayRequest(percent) || !planner.shouldRequest(percent, member.lines.maxAhead))
      return null;
    const pad = this.bestPad(member, (each) => planner.isBackingOff(each, nowMs));
    if (pad === null) return null;
    return planner.shouldRequest(percent, member.lines.ahead(pad)) ? pad : null;
  }

  /**
   * The best pad to wait for, a faulty one only as a last resort. Null if all pads are excluded.
   */
  bestPad(member: Member, avoids: (pad: PadIndex) => boolean): PadIndex | null {
    const { roster } = member.facts;
    const pads = member.pads
      .map(({ index }) => index)
      .filter((pad) => !isCorridor(roster, pad) && !avoids(pad) && !member.isTurnedAway(pad));
    if (pads.length <= 1) return pads[0] ?? null;
    const working = pads.filter((pad) => !member.isOutOfOrder(pad));
    const offers = (working.length > 0 ? working : pads).map((pad) => this.offer(member, pad));
    return choosePad(offers, this.planner.visitMs);
  }

  private offer({ facts, lines }: Member, pad: PadIndex): PadOffer {
    const { roster, self } = facts;
    const ahead = lines.ahead(pad);
    return {
      pad,
      ahead,
      wayMs: this.planner.wayMs(pad, ahead, this.report.reachMs?.[pad]),
      weight: weightOf(memberId(roster, self), roster.pads[pad]!.id),
    };
  }

  /** Whether the robot is next at `pad` and must move closer now to arrive in time. */
  shouldComeNear({ lines }: Member, pad: PadIndex, nowMs: number): boolean {
    if (lines.before(pad) !== 1) return false;
    return this.planner.shouldComeNear(pad, this.report.reachMs?.[pad], nowMs);
  }

  /**
   * Whether a decision may change with time alone: a pad is being avoided, or the robot is next at
   * `pad`.
   */
  dependsOnTime(member: Member, pad: PadIndex | null, nowMs: number): boolean {
    if (this.planner.nextTryMs(nowMs) !== null) return true;
    if (pad !== null && this.isAboveRequestLevel && member.lines.before(pad) === 1) return true;
    return member.pads.some(
      ({ index }) => member.isTurnedAway(index) || member.isOutOfOrder(index),
    );
  }

  /** Another pad that would serve this robot sooner than `pad`, even from the end of its queue. */
  betterPad(member: Member, pad: PadIndex, nowMs: number): PadIndex | null {
    const ahead = member.lines.before(pad) - MIN_POSITIONS_GAINED;
    // Only the first robot that gains switches. Those behind it re-evaluate after its request.
    const gains = ({ index }: PadFacts) => index !== pad && member.lines.ahead(index) === ahead;
    if (ahead < 0 || !member.pads.some(gains)) return null;
    const other = this.bestPad(
      member,
      (each) => each === pad || this.planner.isBackingOff(each, nowMs),
    );
    if (other === null || member.isOutOfOrder(other)) return null;
    return member.lines.ahead(other) === ahead ? other : null;
  }

  /** Whether to give up on `pad`: it refuses this robot, or it is faulty and another pad works. */
  shouldMove(member: Member, pad: PadIndex, nowMs: number): boolean {
    if (member.isTurnedAway(pad)) return true;
    if (!member.isOutOfOrder(pad)) return false;
    const other = this.bestPad(member, (each) => this.planner.isBackingOff(each, nowMs));
    return other !== null && !member.isOutOfOrder(other);
  }

  /** Why the docked robot should leave; null while it should stay. */
  reasonToLeave(member: Member, pad: PadIndex, nowMs: number): LeaveReason | null {
    const { planner, percent, gauge } = this;
    planner.noteReachability(!member.isRenewalOverdue(pad), nowMs);
    const verdict = planner.verdict(
      percent,
      this.queueDemand(member, pad),
      nowMs,
      gauge.isSaturated,
    );
    if (verdict === 'stay') return null;
    if (verdict === 'full' || verdict === 'flat' || verdict === 'give-way') return 'done';
    planner.noteStall(pad, verdict, nowMs);
    if (verdict === 'paused') return 'paused';
    this.alarms.chargeStalled(member.padId(pad), verdict);
    return 'no-charge';
  }

  private queueDemand(member: Member, pad: PadIndex): QueueDemand {
    const waiting = member.lines.waitingAt(pad);
    const urgentWaits = waiting.some(({ urgency }) => urgency === MAX_URGENCY);
    const queueDemand = { urgentWaits, isWanted: waiting.length > 0 };
    if (!this.policy.looksAhead) return queueDemand;
    return { ...queueDemand, goal: targetPercent(this.levels, waiting.length) };
  }

  /** Raises the parked alarm if the battery is critical. `what` says what the robot does next. */
  alarmIfCritical(what: string): void {
    if (this.isCritical) this.alarms.parked(this.percent, what);
  }
}

/** Classifies the battery's load. `driven` is the last command sent to the body. */
export function activityOf(
  { place, charging }: BodyReport,
  phase: Phase,
  driven: BodyCommand['do'],
): Activity {
  if (place === 'docked') return phase === 'charging' && charging !== false ? 'charging' : null;
  if (place !== 'away') return null;
  if (driven === 'work') return 'working';
  return driven === 'wait' || phase === 'parked' ? 'resting' : null;
}
