/**
 * The robot role's view of its battery. Combines the latest report, the planner's estimates and the
 * pads' queues into answers for the state machine.
 */
import type { Member, PadIndex, Urgency } from '../protocol/index.ts';
import {
  type ChargeVerdict,
  type Purpose,
  type QueueDemand,
  targetPercent,
  WORTHWHILE_PERCENT,
} from './battery/charge-verdict.ts';
import {
  type Activity,
  type Estimator,
  type Learned,
  meanChargePointMs,
  SAME_LEVEL,
} from './battery/estimator.ts';
import type { BodyCommand, BodyReport } from './body.ts';
import { ChargePlanner } from './charging/charge-planner.ts';
import {
  type ChargingSettings,
  isCritical,
  type LevelOverrides,
  LIVE_SETTINGS,
  midpointOf,
  SETTLE_MS,
  type Targets,
  TOP_UP_PERCENT,
  targetsOf,
  topsUp,
  urgencyOf,
  withReserve,
} from './charging/levels.ts';
import { MAX_URGENCY, POLICIES, type Policy } from './charging/policy.ts';
import {
  type LastVisit,
  lacksCharge,
  type RequestReason,
  requestReason,
} from './charging/request-timing.ts';
import type { Demand, Phase } from './robot/robot-state.ts';
import type { Sensors } from './robot/sensors.ts';
import { TurnRecord } from './robot/turn-record.ts';

/** The robot charges this far beyond a stated need, because undocking uses some. */
const NEED_MARGIN = 2;
/** A rise of this much without charging shows that the request was caused by a dip. */
const RECOVERED_PERCENT = 5;
/** A gauge that sags under every load would otherwise keep the robot from ever charging. */
const MAX_WITHDRAWALS = 3;
/** A pad that is off during standby charges again after this many points. */
const STANDBY_PERCENT = 5;
/** From this many waiting robots on, the pad has no time for the slow end of a charge. */
const LONG_QUEUE = 2;

export class RobotBattery {
  levels: ChargingSettings;
  readonly settleMs: number;
  readonly planner: ChargePlanner;
  readonly turn = new TurnRecord();
  /** The level is so low that the robot must park. */
  isCritical = false;
  /** What was last saved, or loaded at the start. */
  private saved: Learned | undefined;
  /** A visit has ended, and the gauge has yet to show its result. */
  private review: { readonly wasBlind: boolean } | null = null;
  /** The goal of the last visit, or the one at which standby began. */
  private lastGoal = 0;
  private nowMs = 0;
  private readonly estimator: Estimator;
  private askedAtPercent = 0;
  private withdrawals = 0;
  private readonly sensors: Sensors;
  private targets: Targets;
  private overrides: LevelOverrides | null = null;

  constructor(levels: ChargingSettings, sensors: Sensors, estimator: Estimator, saved?: Learned) {
    this.estimator = estimator;
    this.saved = saved;
    this.sensors = sensors;
    this.levels = levels;
    this.settleMs = levels.settleMs ?? SETTLE_MS;
    this.targets = targetsOf(levels, null);
    this.planner = new ChargePlanner(levels, estimator);
  }

  /** When `observe` must be called again with the same report; infinite for never. */
  get dueMs(): number {
    return this.estimator.nextPointMs(this.nowMs);
  }

  /** What was learned up to the last charge. */
  get learned(): Learned {
    return this.saved ?? this.estimator.learned;
  }

  /** The learned times for a whole battery, as of the last charge. */
  describe(): { readonly runSeconds?: number; readonly chargeSeconds?: number } {
    const { pointMs = {}, limit = null } = this.saved ?? {};
    const span = (limit ?? 100) - (this.levels.emptyAt ?? 0);
    const seconds = (ms: number): number => Math.ceil((span * ms) / 1000);
    const chargeMs = meanChargePointMs(pointMs);
    return {
      ...(pointMs.working && { runSeconds: seconds(pointMs.working) }),
      ...(chargeMs && { chargeSeconds: seconds(chargeMs) }),
    };
  }

  private get lastVisit(): LastVisit | null {
    const { estimator, nowMs } = this;
    const { lastVisit } = this.turn;
    if (!lastVisit) return null;
    const usedPercent = estimator.usedSince(lastVisit, nowMs);
    const maxUsedPercent = Math.max(usedPercent, estimator.mayHaveUsedSince(lastVisit, nowMs));
    return { ...lastVisit, usedPercent, maxUsedPercent, limit: estimator.limit };
  }

  private get report(): BodyReport {
    return this.sensors.filtered;
  }

  get percent(): number | null {
    return this.report.batteryPercent;
  }

  /** The gauge is broken. The robot parks, because it cannot tell how close to critical it is. */
  get isUnknown(): boolean {
    // Without an alarm, the first reading may just be pending.
    const hasFailed = this.report.alarm !== null || this.estimator.gauge.isLost;
    return this.percent === null && hasFailed;
  }

  get isFull(): boolean {
    const goal = Math.max(this.targets.chargeTo, this.needGoal);
    return (this.percent ?? 0) >= goal && !this.estimator.offset.isSettling;
  }

  /** A visit could add a worthwhile amount of charge. */
  get hasRoom(): boolean {
    const { levels, targets, estimator, percent } = this;
    const top = Math.min(levels.chargeTo, targets.chargeTo, estimator.limit ?? 100);
    return (percent ?? top) <= top - 2 * WORTHWHILE_PERCENT;
  }

  /** Whether a robot at rest would gain enough to take a pad from a robot on standby. */
  get isWorthSwap(): boolean {
    const { percent, targets, estimator } = this;
    const { lastVisit } = this.turn;
    // A visit that no queue has shortened shows how high this battery and its gauge get.
    const reached =
      lastVisit?.isComplete && this.lastGoal >= targets.chargeTo ? lastVisit.percent : null;
    const top = Math.min(targets.chargeTo, reached ?? estimator.limit ?? 100);
    if (percent === null || percent > top - TOP_UP_PERCENT) return false;
    // A coarse gauge shows a whole step as soon as one point is gone.
    return reached === null || reached - percent > estimator.gauge.step;
  }

  get hasEnough(): boolean {
    return (this.percent ?? 0) > midpointOf(this.levels);
  }

  private get needGoal(): number {
    const { needPercent } = this.report;
    return needPercent === undefined ? 0 : Math.min(needPercent + NEED_MARGIN, 100);
  }

  get isBusy(): boolean {
    return this.report.activity === 'busy';
  }

  /** The program needs the robot, which is only on its way to a top-up. */
  isCalledOff({ reason }: Demand): boolean {
    const { turn, percent, needGoal } = this;
    return reason === 'top-up' && turn.isCalled && this.isAboveRequestLevel && percent! >= needGoal;
  }

  /** The stated need once it is met; otherwise undefined. */
  get ready(): number | undefined {
    const { percent, report } = this;
    if (report.needPercent === undefined || percent === null) return undefined;
    const isUnsure = this.estimator.offset.isSettling;
    return isUnsure || lacksCharge(percent, report.needPercent, this.lastVisit)
      ? undefined
      : report.needPercent;
  }

  private get policy(): Policy {
    return POLICIES[this.levels.policy ?? 'level'];
  }

  configure(settings: ChargingSettings): void {
    const live = Object.fromEntries(LIVE_SETTINGS.map((name) => [name, settings[name]]));
    this.levels = withReserve({ ...this.levels, ...live });
    this.planner.setLevels(this.levels);
    this.override(this.overrides);
  }

  /** Applies the schedule's current overrides. */
  override(overrides: LevelOverrides | null): void {
    const { targets: before, turn } = this;
    this.overrides = overrides;
    this.targets = targetsOf(this.levels, overrides);
    const { topUpBelow, chargeTo } = this.targets;
    if (topUpBelow > before.topUpBelow || chargeTo > before.chargeTo) turn.outdateLastVisit();
  }

  /** The level is above `requestBelow`, so the robot need not save energy. */
  get isAboveRequestLevel(): boolean {
    return this.percent !== null && this.percent > this.levels.requestBelow;
  }

  /** At or below `requestBelow`. A battery recovers a little at rest, which does not count. */
  isLow(isResting: boolean): boolean {
    return (this.percent ?? 100) <= this.levels.requestBelow + (isResting ? RECOVERED_PERCENT : 0);
  }

  get urgency(): Urgency {
    const { percent, planner } = this;
    const { visitMs, idleShare } = planner;
    const byLevel = urgencyOf(percent, this.levels);
    return this.policy.urgencyOf({
      byLevel,
      emptyMs: planner.emptyMs(percent),
      visitMs,
      idleShare,
    });
  }

  /** Waiting has cost more than a drive to another pad would, or the battery is almost empty. */
  get hasWaitedTooLong(): boolean {
    const usedPercent = this.askedAtPercent - (this.percent ?? this.askedAtPercent);
    return usedPercent >= WORTHWHILE_PERCENT || this.urgency === MAX_URGENCY;
  }

  /** Whether a waiting robot should repeat its request, whose last urgency was `announced`. */
  isMoreUrgentThan(announced: Urgency): boolean {
    const { urgency } = this;
    const announcesAll = this.policy.looksAhead || topsUp(this.levels);
    return urgency > announced && (announcesAll || urgency === MAX_URGENCY);
  }

  /** Learns from the latest report. Returns whether it proves that `pad` charges the battery. */
  observe(activity: Activity, pad: PadIndex | null, nowMs: number): boolean {
    const { report } = this;
    this.nowMs = nowMs;
    // The trickle on standby says nothing about the charge rate.
    this.planner.observe(report, this.turn.isOnStandby ? null : activity, nowMs);
    this.turn.observe(report);
    // The noise filter must not delay parking, and noise must not end it.
    const { reading, noise } = this.estimator.gauge;
    const lowest = this.percent && Math.min(this.percent, reading!) - (this.isCritical ? noise : 0);
    this.isCritical = isCritical(lowest, this.levels, this.isCritical);
    if (pad === null || !this.planner.noteProof(pad)) return false;
    this.withdrawals = 0;
    return true;
  }

  /** The robot is off the contacts, or about to leave them. */
  undocked(nowMs: number): void {
    const { planner } = this;
    const { hasGained } = planner;
    const wasBlind = planner.undocked(nowMs, this.turn.wasMeantFull);
    if (hasGained || wasBlind) this.review = { wasBlind };
  }

  /**
   * Reviews the last visit once the robot is away and its gauge has settled. Returns whether
   * a wrong or missing reading has ended the charge far too early.
   */
  reviewVisit(): { readonly isShort: boolean } | null {
    const { review, percent, estimator, turn, nowMs } = this;
    const isOver = review && turn.isOver && !estimator.offset.isSettling;
    if (!isOver || percent === null) return null;
    this.review = null;
    this.saved = estimator.learned;
    const wasGuessed = review.wasBlind || !!estimator.offset.points;
    const isAtLimit = turn.verdict === 'limit' || percent >= (estimator.limit ?? 100) - SAME_LEVEL;
    if (wasGuessed)
      turn.correctLastVisit({ percent, atMs: nowMs }, isAtLimit ? 100 : percent + SAME_LEVEL);
    const isShort = wasGuessed && turn.wasMeantFull && !this.hasEnough && !isAtLimit;
    return { isShort };
  }

  forgetEndedSimulation(raw: BodyReport): void {
    if (!this.estimator.hasSimulationEnded(raw)) return;
    this.estimator.forget();
    this.planner.forget();
    this.saved = undefined;
    this.review = null;
  }

  /** Remembers the level at the time of a request. */
  noteRequest(): void {
    this.askedAtPercent = this.percent ?? 0;
  }

  /** Whether to withdraw the request because the level has recovered without charging. */
  shouldWithdraw({ lines }: Member): boolean {
    const { percent, askedAtPercent, withdrawals } = this;
    if ((percent ?? 0) < askedAtPercent + RECOVERED_PERCENT || withdrawals >= MAX_WITHDRAWALS)
      return false;
    const reason = this.reasonToRequest(lines.maxAhead, null, true);
    if (reason !== null && reason !== 'top-up') return false;
    this.withdrawals += 1;
    return true;
  }

  /** Why to request `pad`, at which `ahead` robots come first; null for no reason. */
  reasonToRequest(ahead: number, pad: PadIndex | null, isQueued = false): RequestReason | null {
    const { percent, levels, targets, planner, lastVisit } = this;
    if (percent === null) return null;
    const { activity, needPercent, reachMs } = this.report;
    // Before a pad is chosen, the farthest one counts.
    const wayMs = reachMs && (pad === null ? Math.max(0, ...Object.values(reachMs)) : reachMs[pad]);
    const forecast = planner.forecast(percent, ahead, wayMs);
    return requestReason({
      percent,
      step: this.estimator.gauge.step,
      levels,
      targets,
      activity,
      needPercent,
      forecast,
      lastVisit,
      isQueued,
    });
  }

  /** The longest expected trip to `pad`; null if unknown. */
  tripMs(pad: PadIndex): number | null {
    return this.estimator.trips.limitMs(this.report.reachMs?.[pad]);
  }

  /** Whether the docked robot should stay, and why not. */
  verdict(
    member: Member,
    pad: PadIndex,
    demand: Demand,
    others: Pick<Purpose, 'hasOtherPad' | 'mustGiveWay' | 'isParked'>,
    nowMs: number,
  ): ChargeVerdict {
    const { planner, turn, needGoal: needPercent } = this;
    const isTopUp = demand.reason === 'top-up';
    const isCalled = turn.isCalled && demand.command === null;
    const queue = this.queueDemand(member, pad);
    planner.noteReachability(!member.isRenewalOverdue(pad), nowMs);
    if (turn.isOnStandby && this.levels.standbyPower === false) {
      const isCharged = queue.goal <= this.lastGoal && planner.lostPercent(nowMs) < STANDBY_PERCENT;
      if (isCharged) return turn.verdict;
      planner.docked(this.report, pad, nowMs);
    }
    this.lastGoal = queue.goal;
    const isIdle = this.report.activity === 'idle';
    return planner.verdict({ ...queue, ...others, isTopUp, isCalled, isIdle, needPercent }, nowMs);
  }

  /** Whether neither the robot nor its pad is needed. */
  mayStandBy(member: Member, pad: PadIndex): boolean {
    if (this.report.activity !== 'idle') return false;
    const { view, service } = member.pads[pad]!;
    // The holder of a newer token sends no REQUEST.
    const isEntering = view.inside !== null && view.holder !== member.facts.self;
    const isClosing = service !== 'open' || member.isTurnedAway(pad);
    const isPadNeeded = isEntering || isClosing || member.lines.waitingAt(pad).length > 0;
    return !isPadNeeded;
  }

  queueDemand(member: Member, pad: PadIndex): QueueDemand {
    const { levels, targets, policy, needGoal } = this;
    const waiting = member.lines.waitingAt(pad);
    const urgentWaits = waiting.some(({ urgency }) => urgency === MAX_URGENCY);
    const isWanted = waiting.length > 0;
    // A schedule cannot extend a charge while another robot waits.
    const limit = policy.looksAhead ? targetPercent(levels, waiting.length) : levels.chargeTo;
    const fast =
      waiting.length < LONG_QUEUE ? 100 : Math.max(this.estimator.tapersFrom, midpointOf(levels));
    const goal = isWanted ? Math.min(targets.chargeTo, limit, fast) : targets.chargeTo;
    return { urgentWaits, isWanted, goal: Math.max(goal, needGoal) };
  }
}

/** Classifies the battery's load. `lastCommand` is the last command sent to the body. */
export function activityOf(
  { place, charging, activity }: BodyReport,
  phase: Phase,
  lastCommand: BodyCommand['do'],
): Activity {
  if (place === 'docked') return phase === 'charging' && charging !== false ? 'charging' : null;
  if (place !== 'away') return null;
  if (lastCommand === 'work') return activity === 'idle' ? null : 'working';
  const isResting = lastCommand === 'wait' || (lastCommand === 'stop' && phase !== 'fault');
  return isResting ? 'resting' : null;
}
