/**
 * The robot role's view of its battery. Combines the latest report, the planner's estimates and the
 * pads' queues into charging decisions and battery alarms.
 */
import type { LeaveReason, Member, PadIndex, Urgency } from '../protocol/index.ts';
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
  type LevelOverrides,
  SETTLE_MS,
  type Targets,
  targetsOf,
  topsUp,
  urgencyOf,
} from './charging/levels.ts';
import { MAX_URGENCY, type Need, POLICIES, type Policy } from './charging/policy.ts';
import { lacksCharge, type RequestReason, requestReason } from './charging/request-timing.ts';
import { TurnRecord } from './charging/turn-record.ts';
import type { RobotAlarms } from './robot-alarms.ts';
import type { Phase } from './role.ts';

/** The robot charges this far beyond a stated need, because undocking uses some. */
const NEED_MARGIN = 2;
/** A rise of this much without charging shows that the request was caused by a dip. */
const RECOVERED_PERCENT = 5;
/** A gauge that sags under every load would otherwise keep the robot from ever charging. */
const MAX_WITHDRAWALS = 3;
/** A gauge is frozen when work that usually takes this much has not moved it. */
const FROZEN_PERCENT = 30;
/** Bounds on that time, in multiples of `settleMs`: ten minutes and four hours by default. */
const FROZEN_SETTLES = { min: 200, max: 4800 } as const;

export class RobotBattery implements Need {
  readonly levels: ChargingSettings;
  readonly planner: ChargePlanner;
  readonly turn = new TurnRecord();
  /** The level is so low that the robot must park. */
  isCritical = false;
  /** When the gauge will count as frozen unless it moves; infinite for never. */
  frozenAtMs = Number.POSITIVE_INFINITY;
  private workingSinceMs: number | null = null;
  private askedAtPercent = 0;
  private withdrawals = 0;
  private readonly gauge: Gauge;
  private targets: Targets;
  private readonly alarms: RobotAlarms;
  private readonly policy: Policy;
  private report: BodyReport;

  constructor(levels: ChargingSettings, alarms: RobotAlarms, gauge: Gauge, report: BodyReport) {
    this.gauge = gauge;
    this.levels = levels;
    this.targets = targetsOf(levels, null);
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
    if (this.isUnknown)
      return `the robot cannot charge without a battery level: ${this.report.alarm}`;
    return this.isFull ? 'the battery is full' : null;
  }

  get isFull(): boolean {
    const goal = Math.max(this.targets.chargeTo, this.needGoal);
    return (this.percent ?? 0) >= goal && !this.gauge.bias.isAboutToFall;
  }

  private get needGoal(): number {
    const { needPercent } = this.report;
    return needPercent === undefined ? 0 : Math.min(needPercent + NEED_MARGIN, 100);
  }

  get isBusy(): boolean {
    return this.report.activity === 'busy';
  }

  /** The program needs the robot, which is only on its way to a top-up. */
  get isCalledOff(): boolean {
    const { turn, percent, needGoal } = this;
    return turn.isTopUp && turn.isCalled && this.isAboveRequestLevel && percent! >= needGoal;
  }

  /** The stated need once it is met; otherwise undefined. */
  get ready(): number | undefined {
    const { percent, report, turn } = this;
    const isMet = percent !== null && !lacksCharge(percent, report.needPercent, turn.lastVisit);
    return isMet ? report.needPercent : undefined;
  }

  /** Applies the schedule's current overrides. */
  override(overrides: LevelOverrides | null): void {
    const { targets: before, turn } = this;
    this.targets = targetsOf(this.levels, overrides);
    const { topUpBelow, chargeTo } = this.targets;
    if (turn.lastVisit && (topUpBelow > before.topUpBelow || chargeTo > before.chargeTo))
      turn.lastVisit = { ...turn.lastVisit, isOutdated: true };
  }

  /** An operator wants a full charge from the visit in progress. */
  insist(): void {
    this.turn.purpose = 'ordered';
    this.turn.observe(this.report);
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
    const announcesAll = this.policy.looksAhead || topsUp(this.levels);
    return urgency > announced && (announcesAll || urgency === MAX_URGENCY);
  }

  /** Learns the duration of other robots' turns from the member's view of the pads. */
  overhear({ pads }: Member, nowMs: number): void {
    this.planner.overheardTurns.observe(pads, nowMs);
  }

  /** Processes a body report. `pad` is the robot's current pad, if any. */
  observe(report: BodyReport, activity: Activity, pad: PadIndex | null, nowMs: number): void {
    this.report = report;
    const isLifted = activity !== 'resting' && this.gauge.bias.isMoving(nowMs);
    // The trickle on standby says nothing about the charge rate.
    this.planner.observe(report, isLifted || this.turn.isOnStandby ? null : activity, nowMs);
    this.turn.observe(report);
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
    const isWatched =
      isWorking && this.report.activity !== 'idle' && percent !== null && settleMs > 0;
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
    const { percent, askedAtPercent, withdrawals } = this;
    if ((percent ?? 0) < askedAtPercent + RECOVERED_PERCENT || withdrawals >= MAX_WITHDRAWALS)
      return false;
    const reason = this.reasonToRequest(lines.maxAhead, true);
    if (reason !== null && reason !== 'top-up') return false;
    this.withdrawals += 1;
    return true;
  }

  /** Why to request a pad at which `ahead` robots come first; null for no reason. */
  reasonToRequest(ahead: number, isQueued = false): RequestReason | null {
    const { percent, levels, targets, planner, turn } = this;
    if (percent === null) return null;
    const { activity, needPercent } = this.report;
    const forecast = planner.forecast(percent, ahead);
    const { lastVisit } = turn;
    return requestReason({
      percent,
      levels,
      targets,
      activity,
      needPercent,
      forecast,
      lastVisit,
      isQueued,
    });
  }

  /** Whether the robot is next at `pad` and must move closer now to arrive in time. */
  shouldComeNear({ lines }: Member, pad: PadIndex, nowMs: number): boolean {
    // With top-ups, visits vary too much in length to predict the end of one.
    if (topsUp(this.levels) || lines.before(pad) !== 1) return false;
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

  /** Why the docked robot should leave; null while it should stay. */
  reasonToLeave(member: Member, pad: PadIndex, isHeld: boolean, nowMs: number): LeaveReason | null {
    const { planner, percent, gauge, turn, needGoal: needPercent } = this;
    const { isTopUp, isCalled, reachedPercent } = turn;
    planner.noteReachability(!member.isRenewalOverdue(pad), nowMs);
    const own = { percent, isSaturated: gauge.isSaturated, isTopUp, isCalled, needPercent };
    const verdict = planner.verdict(
      { ...own, reachedPercent, ...this.queueDemand(member, pad) },
      nowMs,
    );
    const isIdle = this.report.activity === 'idle';
    turn.noteVerdict(verdict, percent, isIdle && !isHeld && !isPadNeeded(member, pad));
    if (turn.isOnStandby) planner.chargeEnds(nowMs);
    if (verdict === 'stay' || turn.isOnStandby) return null;
    if (verdict !== 'paused' && verdict !== 'no-charge' && verdict !== 'no-gain') return 'done';
    planner.noteStall(pad, verdict, nowMs);
    if (verdict === 'paused') return 'paused';
    this.alarms.chargeStalled(pad, verdict);
    return 'no-charge';
  }

  private queueDemand(member: Member, pad: PadIndex): QueueDemand {
    const { levels, targets, policy, needGoal } = this;
    const waiting = member.lines.waitingAt(pad);
    const urgentWaits = waiting.some(({ urgency }) => urgency === MAX_URGENCY);
    const isWanted = waiting.length > 0;
    // A schedule cannot extend a charge while another robot waits.
    const limit = policy.looksAhead ? targetPercent(levels, waiting.length) : levels.chargeTo;
    const goal = isWanted ? Math.min(targets.chargeTo, limit) : targets.chargeTo;
    return { urgentWaits, isWanted, goal: Math.max(goal, needGoal) };
  }

  /** Raises the parked alarm if the battery is critical. `what` says what the robot does next. */
  alarmIfCritical(what: string): void {
    if (this.isCritical) this.alarms.parked(this.percent, what);
  }
}

/** Whether another robot or an operator needs the pad that this robot is docked at. */
function isPadNeeded(member: Member, pad: PadIndex): boolean {
  const { view, service } = member.pads[pad]!;
  // The holder of a newer token sends no REQUEST.
  const isEntering = view.inside !== null && view.holder !== member.facts.self;
  const isClosing = service !== 'open' || member.isTurnedAway(pad);
  return isEntering || isClosing || member.lines.waitingAt(pad).length > 0;
}

/** Classifies the battery's load. `driven` is the last command sent to the body. */
export function activityOf(
  { place, charging, activity }: BodyReport,
  phase: Phase,
  driven: BodyCommand['do'],
): Activity {
  if (place === 'docked') return phase === 'charging' && charging !== false ? 'charging' : null;
  if (place !== 'away') return null;
  if (driven === 'work') return activity === 'idle' ? null : 'working';
  return driven === 'wait' || phase === 'parked' ? 'resting' : null;
}
