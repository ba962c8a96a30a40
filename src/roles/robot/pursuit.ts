/** Pursues a robot's requests to charge: turns them into its demand, and gives each one its result. */
import { type ChargeRequest, robotMembers } from '../../protocol/index.ts';
import type { ActiveAlarms } from '../active-alarms.ts';
import { midpointOf, WORTHWHILE_PERCENT } from '../charging/levels.ts';
import { CAUSE_TEXTS, type ChargeOrder, type MissCause } from '../charging/requests.ts';
import type { Step, View } from '../member/step.ts';
import type { Claims } from '../queue/claims.ts';
import { works } from '../queue/outlook.ts';
import {
  afterRest,
  type Plan,
  planOf,
  readingOf,
  requiredOf,
  shortVisitMs,
} from '../requests/plan.ts';
import { isOpen, type RequestBook } from '../requests/request-book.ts';
import type { DemandRecord } from './demand.ts';
import { type Facts, obstacleOf } from './guards.ts';
import { isAtPad } from './robot-state.ts';
import type { TurnRecord } from './turn-record.ts';

interface Parts extends Facts {
  readonly step: Step;
  readonly book: RequestBook;
  readonly claims: Claims;
  readonly demand: DemandRecord;
  readonly record: View<TurnRecord, 'isOnStandby' | 'isComplete' | 'start' | 'goal'>;
  readonly alarms: Pick<ActiveAlarms, 'set' | 'has'>;
}

/** A plan is renewed after this share of the time until its next step, or this many `settleMs`. */
const REPLAN = { share: 1 / 8, settles: 10 } as const;
/** A late request recovers once it needs only this share of its time, so that its alarm is steady. */
const RECOVERY_SHARE = 0.7;
const NEVER = Number.POSITIVE_INFINITY;

export class Pursuit {
  /** When `review` must run again. */
  dueMs = NEVER;
  /** By request with a deadline. */
  plans = new Map<ChargeRequest, Plan>();
  private plannedFor: readonly unknown[] = [];
  private readonly parts: Parts;

  constructor(parts: Parts) {
    this.parts = parts;
  }

  private get percent(): number | null {
    const { percent } = this.parts.situation.battery;
    return percent && Math.max(0, Math.round(percent));
  }

  /** A stored request without a deadline begins again. One on hold may be on a workbench by now. */
  start(): void {
    const { book, hold, demand } = this.parts;
    if (!hold.isOn && book.open.some(isImmediate)) demand.update({ command: 'standing' });
  }

  /** Returns whether the robot must charge now for this order. */
  accept(order: ChargeOrder): boolean {
    const { book, situation } = this.parts;
    const { to, inMs } = order;
    const request = book.add(order);
    const isMet = inMs === null && to !== null && !situation.battery.isSettling;
    if (isMet && (this.percent ?? 0) >= readingOf(situation, to))
      book.end(request, 'reached', this.percent);
    else book.supersede(request, this.percent);
    return book.open.includes(request) && inMs === null;
  }

  /** A reused transaction would leave its sender with two results of one name. */
  whyNotAccept({ transaction, to, inMs }: ChargeOrder): string | null {
    const known = this.parts.book.find(transaction);
    if (!known || isOpen(known) || (to ?? inMs) === null) return null;
    return `that request has ended as ${known.status}; use a new transaction`;
  }

  /** Returns whether there was such a request. That of the schedule counts once it has begun. */
  cancel(which: 'immediate' | 'deadlines'): boolean {
    const { book } = this.parts;
    const canceled = book.open
      .filter((request) => isImmediate(request) === (which === 'immediate'))
      .filter(({ isScheduled, status }) => !isScheduled || status !== 'planned');
    for (const request of canceled) book.end(request, 'canceled', this.percent);
    return canceled.length > 0;
  }

  /** Call before the robot decides. */
  review(): void {
    const { book, demand, situation, claims, current, step } = this.parts;
    if (book.open.length === 0 && this.dueMs === NEVER && demand.current.goal === undefined) return;
    if (current.isFinished) {
      this.dueMs = NEVER;
      return;
    }
    const { state, phase } = current;
    const isOptional = demand.isTopUp || (this.percent ?? 0) > midpointOf(situation.levels);
    if (demand.current.deadline && isAtPad(state) && isOptional && !demand.current.command)
      demand.update({ reason: 'deadline' });
    const level = demand.current.deadline && this.percent;
    const inputs = [book.stored, claims.news, phase, level, obstacleOf(this.parts)];
    const hasNews = inputs.some((one, at) => one !== this.plannedFor[at]);
    if (step.nowMs < this.dueMs && !hasNews) return;
    this.plannedFor = inputs;
    this.replan();
    this.updateDemand();
    const plans = [...this.plans.values()].map(({ claim }) => claim);
    const [own = null] = plans.sort((a, b) => +!a.needsMs - +!b.needsMs || a.untilMs - b.untilMs);
    const message = claims.announce(own, step.nowMs);
    if (message) step.emit({ do: 'send', message, durable: false, air: true, self: false });
    this.dueMs = Math.min(claims.dueMs, this.dueMs);
  }

  /** Call after the robot has decided. Notes what its visit has achieved. */
  conclude(): void {
    const { book, record, current, demand, situation, hold } = this.parts;
    const isComplete = record.start !== null && record.isComplete;
    for (const request of book.open) {
      const level = request.to && requiredOf(situation, request.to);
      const isCharged = isComplete && record.goal >= (level ?? 0);
      if (request.status === 'due' && isCharged) book.advance(request, 'charged');
      const { command, isUnfinished } = demand.current;
      const isUnderWay = current.request || (isAtPad(current.state) && !record.isOnStandby);
      const isPaused = current.stopping !== null || (hold.isOn && !hold.lasts);
      if (!isImmediate(request) || command || isUnfinished || isUnderWay || isPaused) continue;
      const isReached = level === null ? isCharged : this.hasLevel(request, isCharged);
      const cause = isCharged ? 'battery-limit' : (obstacleOf(this.parts) ?? 'interrupted');
      this.end(request, isReached, cause);
    }
  }

  /** A change of a request may also change the demand. */
  reviewAgain(): void {
    this.dueMs = this.parts.step.nowMs;
  }

  private end(request: ChargeRequest, isReached: boolean, cause: MissCause): void {
    const result = isReached ? 'reached' : 'missed';
    this.parts.book.end(request, result, this.percent, isReached ? undefined : cause);
  }

  private toOf({ to }: ChargeRequest): number {
    return to ?? this.parts.situation.levels.chargeTo;
  }

  /** A complete visit outweighs a gauge that cannot show the level. */
  private hasLevel(request: ChargeRequest, isCharged: boolean, lost = 0): boolean {
    const { situation } = this.parts;
    const { percent, followsVoltage, uncertainty } = situation.battery;
    if (percent === null) return false;
    if (isCharged && followsVoltage) return percent > situation.levels.requestBelow;
    const required = requiredOf(situation, this.toOf(request));
    return percent - lost + (isCharged ? uncertainty - 1 : 0) >= required;
  }

  private replan(): void {
    const { book, situation, alarms } = this.parts;
    const { nowMs, settleMs, timing, report } = situation;
    const before = this.plans;
    this.plans = new Map();
    this.dueMs = NEVER;
    for (const request of book.open.filter((one) => !isImmediate(one))) {
      const untilMs = book.dueMs(request);
      if (nowMs < untilMs) this.follow(request, before.get(request)?.startMs ?? untilMs);
      // A deadline has passed while the robot was off, and its gauge is about to report.
      else if (report.isStarting) this.dueMs = nowMs + timing.leaseMs;
      else {
        const cause = book.whyLate(request) ?? (before.has(request) ? 'time' : 'offline');
        this.end(request, this.hasLevel(request, request.status === 'charged'), cause);
      }
    }
    for (const [{ status }, { startMs, claim }] of this.plans) {
      const nextMs = status === 'planned' ? Math.min(startMs, claim.untilMs) : claim.untilMs;
      const leastMs = Math.max(REPLAN.settles * settleMs, timing.slotMs);
      const stepMs = Math.max(REPLAN.share * (nextMs - nowMs), leastMs);
      this.dueMs = Math.min(this.dueMs, nextMs, nowMs + stepMs);
    }
    const late = [...this.plans.keys()].find((request) => book.whyLate(request));
    if (!late) alarms.set('deadline', null);
    else if (!alarms.has('deadline')) {
      const text = `${situation.id} will not have ${this.toOf(late)} % by its deadline`;
      alarms.set('deadline', 'deadline-late', null, `${text}: ${CAUSE_TEXTS[book.whyLate(late)!]}`);
    }
  }

  private follow(given: ChargeRequest, guessMs: number): void {
    const { book, situation } = this.parts;
    let request = given;
    let plan = this.planOf(request, guessMs);
    // The start and the length of a visit depend on each other.
    const hasMoved = Math.abs(plan.startMs - guessMs) > REPLAN.share * plan.claim.needsMs;
    if (request.status === 'planned' && hasMoved) plan = this.planOf(request, plan.startMs);
    if (request.status === 'planned' && this.mustBegin(plan)) {
      request = book.advance(request, 'due');
      plan = this.planOf(request, situation.nowMs);
    }
    this.plans.set(request, plan);
    book.noteLate(request, this.whyLate(request, plan));
  }

  private planOf(request: ChargeRequest, guessMs: number): Plan {
    const { book, situation, claims, current, member } = this.parts;
    const { nowMs } = situation;
    const isPlanned = request.status === 'planned';
    const untilMs = book.dueMs(request);
    const stage = isPlanned ? 'planned' : isAtPad(current.state) ? 'docked' : 'due';
    const task = { to: this.toOf(request), untilMs, stage, rests: this.rests(request) } as const;
    const robots = robotMembers(member.facts.roster).length;
    const swarm = { others: claims.others(nowMs), rankMs: claims.sent?.rankMs, robots };
    return planOf(situation, task, swarm, isPlanned ? guessMs : nowMs);
  }

  /** A needed charge that would take a claimed slot becomes the visit for the deadline. */
  private mustBegin({ startMs, firstStartMs }: Plan): boolean {
    const { situation, current, demand } = this.parts;
    const { nowMs, levels } = situation;
    const isUnderWay =
      (current.request !== null || current.phase === 'approaching') && !demand.isTopUp;
    const isLow = isUnderWay && (this.percent ?? 100) < midpointOf(levels);
    return nowMs >= startMs || (isLow && nowMs + shortVisitMs(situation) > firstStartMs);
  }

  /** The robot only has to keep its level until the deadline. */
  private rests(request: ChargeRequest): boolean {
    const { book, situation, current } = this.parts;
    if (request.status !== 'due') return request.status === 'charged';
    const level = afterRest(situation, book.dueMs(request) - situation.nowMs);
    return !isAtPad(current.state) && level >= requiredOf(situation, this.toOf(request));
  }

  private whyLate(request: ChargeRequest, plan: Plan): MissCause | undefined {
    const { book, situation, current } = this.parts;
    const { battery, pads, nowMs } = situation;
    const leftMs = plan.claim.untilMs - nowMs;
    const before = book.whyLate(request);
    const required = requiredOf(situation, this.toOf(request));
    const isLimited =
      !battery.followsVoltage && (battery.limit ?? 100) + battery.gauge.step <= required;
    if (isLimited) return 'battery-limit';
    if (this.rests(request)) {
      const lost = isAtPad(current.state) ? 0 : leftMs / (battery.rates.pointMs.resting ?? NEVER);
      if (this.hasLevel(request, request.status === 'charged', Math.floor(lost) + (before ? 1 : 0)))
        return;
      return before ?? (isAtPad(current.state) ? 'battery-limit' : 'queue');
    }
    const obstacle = obstacleOf(this.parts) ?? (pads.some(works) ? null : 'no-pad');
    const isPassing = obstacle === 'starting' || obstacle === 'stopping';
    if (obstacle && !isPassing && request.status === 'due' && !isAtPad(current.state))
      return obstacle;
    const awaited = current.request && situation.outlookOf(current.request.pad);
    // The claims are more precise than the queue's forecasts, but leave out the other robots.
    const queuedMs = plan.hasRivals && awaited?.freeInMs ? awaited.turnInMs : null;
    const waitMs = isAtPad(current.state) ? 0 : (queuedMs ?? plan.waitMs);
    const allowedMs = before ? RECOVERY_SHARE * leftMs : leftMs;
    if (plan.chargeMs === 0 || waitMs + plan.chargeMs <= allowedMs) return;
    return before ?? (plan.chargeMs > leftMs ? 'time' : 'queue');
  }

  private updateDemand(): void {
    const { book, demand, situation } = this.parts;
    const begun = [...this.plans].filter(([{ status }]) => status !== 'planned');
    const goals = [
      ...book.open
        .filter((one) => isImmediate(one) && (one.to !== null || begun.length > 0))
        .map((one) => readingOf(situation, this.toOf(one))),
      ...begun.map(([, { goal }]) => goal),
    ];
    const floor = situation.levels.requestBelow + WORTHWHILE_PERCENT;
    const isDue = begun.some(([request]) => !this.rests(request));
    const firstMs = Math.min(...[...this.plans.values()].map(({ firstStartMs }) => firstStartMs));
    demand.update({
      goal: goals.length > 0 ? Math.max(floor, ...goals) : undefined,
      deadline: isDue ? 'due' : begun.length > 0 ? 'met' : undefined,
      topsUpUntilMs: firstMs < NEVER ? firstMs - shortVisitMs(situation) : undefined,
    });
  }
}

function isImmediate({ untilMs }: ChargeRequest): boolean {
  return untilMs === null;
}
