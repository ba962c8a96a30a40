/**
 * The robot role's view of its battery. Combines the latest report, the planner's estimates and the
 * pads' queues into answers for the state machine.
 */
import type { AlarmCode, Member, PadIndex, Urgency } from '../protocol/index.ts';
import type { BodyCommand, BodyReport } from './body.ts';
import { ChargePlanner } from './charging/charge-planner.ts';
import { type ChargeVerdict, type QueueDemand, targetPercent } from './charging/charge-verdict.ts';
import type { Activity } from './charging/consumption.ts';
import {
  type ChargingSettings,
  isCritical,
  type LevelOverrides,
  SETTLE_MS,
  type Targets,
  targetsOf,
  topsUp,
  urgencyOf,
} from './charging/levels.ts';
import { MAX_URGENCY, POLICIES, type Policy } from './charging/policy.ts';
import { lacksCharge, type RequestReason, requestReason } from './charging/request-timing.ts';
import { TurnRecord } from './charging/turn-record.ts';
import type { Demand, Phase } from './robot-state.ts';
import type { Sensors } from './sensors.ts';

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
/** With these alarms, the body itself says why its gauge is silent. */
const GAUGE_FAILURES: readonly unknown[] = ['gauge-silent', 'battery-sensor-failed'];

export class RobotBattery {
  readonly levels: ChargingSettings;
  readonly settleMs: number;
  readonly planner: ChargePlanner;
  readonly turn = new TurnRecord();
  /** The level is so low that the robot must park. */
  isCritical = false;
  /** When the gauge will count as frozen unless it moves; infinite for never. */
  frozenAtMs = Number.POSITIVE_INFINITY;
  private workingSinceMs: number | null = null;
  private askedAtPercent = 0;
  private withdrawals = 0;
  private readonly sensors: Sensors;
  private targets: Targets;
  private readonly policy: Policy;

  constructor(levels: ChargingSettings, sensors: Sensors) {
    this.sensors = sensors;
    this.levels = levels;
    this.settleMs = levels.settleMs ?? SETTLE_MS;
    this.targets = targetsOf(levels, null);
    this.policy = POLICIES[levels.policy ?? 'level'];
    this.planner = new ChargePlanner(levels);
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
    const hasFailed = this.report.alarm !== null || this.sensors.gauge.problem === 'gauge-silent';
    return this.percent === null && hasFailed;
  }

  get isFull(): boolean {
    const goal = Math.max(this.targets.chargeTo, this.needGoal);
    return (this.percent ?? 0) >= goal && !this.sensors.gauge.bias.isAboutToFall;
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
    const { percent, report, turn } = this;
    const isMet = percent !== null && !lacksCharge(percent, report.needPercent, turn.lastVisit);
    return isMet ? report.needPercent : undefined;
  }

  /** Applies the schedule's current overrides. */
  override(overrides: LevelOverrides | null): void {
    const { targets: before, turn } = this;
    this.targets = targetsOf(this.levels, overrides);
    const { topUpBelow, chargeTo } = this.targets;
    if (topUpBelow > before.topUpBelow || chargeTo > before.chargeTo) turn.outdateLastVisit();
  }

  /** The level is above `requestBelow`, so the robot need not save energy. */
  get isAboveRequestLevel(): boolean {
    return this.percent !== null && this.percent > this.levels.requestBelow;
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

  /** Whether a waiting robot should repeat its request, whose last urgency was `announced`. */
  isMoreUrgentThan(announced: Urgency): boolean {
    const { urgency } = this;
    const announcesAll = this.policy.looksAhead || topsUp(this.levels);
    return urgency > announced && (announcesAll || urgency === MAX_URGENCY);
  }

  /** Learns from the latest report. Returns whether it proves that `pad` charges the battery. */
  observe(activity: Activity, pad: PadIndex | null, nowMs: number): boolean {
    const { report } = this;
    const isLifted = activity !== 'resting' && this.sensors.gauge.bias.isMoving(nowMs);
    // The trickle on standby says nothing about the charge rate.
    this.planner.observe(report, isLifted || this.turn.isOnStandby ? null : activity, nowMs);
    this.turn.observe(report);
    this.isCritical = isCritical(report.batteryPercent, this.levels, this.isCritical);
    if (pad === null || !this.planner.noteProof(pad)) return false;
    this.withdrawals = 0;
    return true;
  }

  /** What is wrong with the gauge, if anything. Updates `frozenAtMs`. */
  gaugeAlarm(isWorking: boolean, nowMs: number): AlarmCode | null {
    const { planner, percent, settleMs } = this;
    const { gauge, raw } = this.sensors;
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
    if (nowMs >= atMs) return 'gauge-frozen';
    const isExplained = gauge.problem === 'gauge-silent' && GAUGE_FAILURES.includes(raw.alarmCode);
    return isExplained ? null : gauge.problem;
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

  /** The longest expected trip to `pad`; null if unknown. */
  tripMs(pad: PadIndex): number | null {
    return this.planner.tripMs(this.report.reachMs?.[pad]);
  }

  /** Whether the docked robot should stay, and why not. */
  verdict(member: Member, pad: PadIndex, demand: Demand, nowMs: number): ChargeVerdict {
    const { planner, percent, turn, needGoal: needPercent } = this;
    const { isSaturated } = this.sensors.gauge;
    const isTopUp = demand.reason === 'top-up';
    const isCalled = turn.isCalled && demand.command === null;
    planner.noteReachability(!member.isRenewalOverdue(pad), nowMs);
    const own = { percent, isSaturated, isTopUp, isCalled, needPercent };
    return planner.verdict(
      { ...own, reachedPercent: turn.reachedPercent, ...this.queueDemand(member, pad) },
      nowMs,
    );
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
  return lastCommand === 'wait' || phase === 'parked' ? 'resting' : null;
}
