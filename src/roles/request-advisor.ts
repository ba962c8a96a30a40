/** Answers a robot's questions about a request: whether to make one, where, and whether to keep it. */
import type { Member, PadIndex } from '../protocol/index.ts';
import type { RequestReason } from './charging/request-timing.ts';
import { PadChoice } from './pad-choice.ts';
import type { QueuePlanner } from './queue-planner.ts';
import type { Parking } from './robot/parking.ts';
import type { Demand, Queued } from './robot/robot-state.ts';
import type { Sensors } from './robot/sensors.ts';
import type { RobotBattery } from './robot-battery.ts';
import { TopUpTimer } from './top-up-timer.ts';

export interface AdvisorParts {
  readonly member: Member;
  readonly battery: RobotBattery;
  readonly sensors: Sensors;
  readonly queue: QueuePlanner;
  readonly parking: Parking;
}

interface Advice {
  readonly pad: PadIndex;
  readonly reason: Demand['reason'];
}

/** A program may change its mind about a needed charge this often before its requests are paced. */
const FREE_WITHDRAWALS = 3;
/** The pause after each further withdrawal, in multiples of `settleMs`. */
const PAUSE_SETTLES = 10;
/** Pads that have all failed are expected to stay so for a multiple of that time, up to four hours. */
const OUTAGE = { factor: 4, maxSettles: 4800 } as const;

export class RequestAdvisor {
  readonly choice: PadChoice;
  /** Requests that the program's reports have withdrawn since the last turn. */
  private withdrawals = 0;
  private hasPassed = false;
  private pausedUntilMs = Number.NEGATIVE_INFINITY;
  private readonly parts: AdvisorParts;
  private readonly topUp: TopUpTimer;

  constructor(parts: AdvisorParts) {
    const { member, battery, sensors } = parts;
    this.parts = parts;
    this.choice = new PadChoice(member, battery, sensors);
    this.topUp = new TopUpTimer(member, battery, this.choice);
  }

  /** When `nextRequest` may find a pad without new input; null for never. */
  dueMs(nowMs: number): number | null {
    const { planner } = this.parts.battery;
    const times = [planner.nextTryMs(nowMs), this.topUp.dueMs, this.pausedUntilMs];
    const later = times.filter((atMs): atMs is number => atMs !== null && atMs > nowMs);
    return later.length === 0 ? null : Math.min(...later);
  }

  /**
   * Whether an answer may change with time alone: the robot looks for a spare pad, avoids a pad, or
   * is next in its queue.
   */
  dependsOnTime(request: Queued | null, nowMs: number): boolean {
    const { battery, member } = this.parts;
    if (this.topUp.isRunning || battery.planner.nextTryMs(nowMs) !== null) return true;
    if (request && battery.isAboveRequestLevel && this.parts.queue.isNext(this.likelyPad(request)))
      return true;
    if (this.choice.isInOutage) return true;
    return member.pads.some(
      ({ index }) =>
        member.isTurnedAway(index) ||
        member.isOutOfOrder(index) ||
        battery.planner.isSuspect(index, nowMs),
    );
  }

  /** The request to make now, if any. `demand` is null while the robot must keep off the pads. */
  nextRequest(demand: Demand | null, kept: PadIndex | null, nowMs: number): Advice | null {
    const advice = demand && this.advise(demand, kept, nowMs);
    if (advice || !demand) this.topUp.reset();
    if (advice) this.parts.battery.noteRequest();
    return advice;
  }

  private advise(demand: Demand, kept: PadIndex | null, nowMs: number): Advice | null {
    const { battery } = this.parts;
    const { choice } = this;
    if (demand.command !== null) return adviceOf(kept ?? choice.best(() => false), 'command');
    if (kept !== null) return adviceOf(kept, 'low');
    if (nowMs < this.pausedUntilMs && !battery.isCritical) return null;
    if (demand.isUnfinished && !battery.isBusy) return adviceOf(choice.bestNow(nowMs), 'low');
    // If there is time even for the longest queue, skip the search for the shortest.
    let reason = this.reason(null, false, nowMs);
    const pad = reason === null || reason === 'top-up' ? null : choice.bestNow(nowMs);
    if (pad !== null) reason = this.reason(pad, false, nowMs);
    if (reason === 'top-up') {
      // Charged robots must not take the pad from each other.
      const needsEmptyPad = this.parts.parking.isOn && !battery.isWorthSwap;
      return adviceOf(this.topUp.pad(needsEmptyPad, nowMs), reason);
    }
    this.topUp.reset();
    return reason && adviceOf(pad, reason);
  }

  /** Why to request `pad`, or for null the pad with the longest queue. */
  private reason(pad: PadIndex | null, isQueued: boolean, nowMs: number): RequestReason | null {
    const { battery, member, queue, parking } = this.parts;
    const { maxAhead } = member.lines;
    const reason = battery.reasonToRequest(
      pad === null ? maxAhead : this.choice.ahead(pad),
      pad,
      isQueued,
    );
    if (reason !== null && reason !== 'top-up') return reason;
    if (this.savesForOutage(isQueued, nowMs)) return 'early';
    if (maxAhead > 0 && queue.mustQueue(this.choice.fitting, isQueued, parking.isOn))
      return 'early';
    // A parked robot goes to a pad at any level.
    return parking.isOn && battery.percent !== null ? 'top-up' : reason;
  }

  private savesForOutage(isSaving: boolean, nowMs: number): boolean {
    const { battery, queue } = this.parts;
    const expectedMs = Math.min(
      OUTAGE.factor * this.choice.outageMs(nowMs),
      OUTAGE.maxSettles * battery.settleMs,
    );
    return expectedMs > 0 && battery.hasRoom && queue.isShort(expectedMs, isSaving);
  }

  /** Why to keep waiting for `pad`, or null. An early request stays if the forecast improves. */
  reasonToWait(demand: Demand, pad: PadIndex, nowMs: number): Demand['reason'] | null {
    const { battery, member } = this.parts;
    const { reason: before } = demand;
    // An unreadable gauge cancels no request, unless the charge is optional.
    if (demand.command !== null || (battery.percent === null && before !== 'top-up')) return before;
    const now = this.reason(pad, true, nowMs);
    const isNeeded = now === 'low' || now === 'job' || (now === 'early' && before !== 'job');
    if (before === 'top-up' && !isNeeded) {
      if (now === null) battery.turn.noteShortTopUp();
      return this.choice.holdsUpOthers(pad) ? null : now;
    }
    if (!isNeeded && (battery.isBusy || before === 'job')) {
      this.withdrawals += 1;
      if (this.withdrawals > FREE_WITHDRAWALS)
        this.pausedUntilMs = nowMs + PAUSE_SETTLES * battery.settleMs;
      return null;
    }
    if (!demand.isUnfinished && battery.shouldWithdraw(member)) return null;
    return isNeeded ? now : before;
  }

  /** A pad to request besides `pad`, instead of `second`; null to change nothing. */
  secondPad({ pad, second }: Queued, nowMs: number): PadIndex | null {
    const { battery, queue } = this.parts;
    const { choice } = this;
    const better = second === null ? choice.better(pad, nowMs) : null;
    if (better !== null || !battery.hasWaitedTooLong) return better;
    const usable = choice
      .usable(nowMs)
      .filter((other) => battery.isCritical || !choice.isRisky(other, nowMs));
    const awaited = second !== null && usable.includes(second) ? [pad, second] : [pad];
    // A pad that looks free may still be broken, which is not worth a place in a second queue.
    const mayProbe = awaited.length === 1 || battery.isCritical;
    const others = usable.filter(
      (other) => !awaited.includes(other) && (mayProbe || choice.isServing(other)),
    );
    return queue.sooner(awaited, others, false);
  }

  /** Which of the requested pads will grant the turn first. */
  likelyPad({ pad, second }: Queued): PadIndex {
    if (second === null || !this.choice.isServing(second)) return pad;
    return this.parts.queue.sooner([pad], [second], true) ?? pad;
  }

  /** Whether to pass the turn on and queue again. That happens once per turn, so no robot starves. */
  takePass({ command }: Demand, pad: PadIndex, nowMs: number): boolean {
    if (this.hasPassed || command !== null) return false;
    this.hasPassed = this.parts.queue.shouldPass(pad, nowMs);
    return this.hasPassed;
  }

  noteTurn(): void {
    this.hasPassed = false;
    this.withdrawals = 0;
  }

  /** A robot that requested early keeps working for as long as its battery and its queue allow. */
  mustWait({ reason, command }: Demand, pad: PadIndex, isWaiting: boolean, nowMs: number): boolean {
    const { battery, queue, sensors } = this.parts;
    if (command !== null || reason === 'job') return true;
    if (reason === 'top-up') return false;
    if (battery.isBusy ? reason === 'low' : !battery.isAboveRequestLevel) return true;
    if ((isWaiting && battery.isLow(true)) || this.savesForOutage(isWaiting, nowMs)) return true;
    return queue.mustStop(pad, isWaiting, sensors.filtered.reachMs?.[pad], nowMs);
  }

  /** Whether the robot is low and every pad is closed or keeps failing it, so that it must rest. */
  isStranded(isParked: boolean, nowMs: number): boolean {
    const { battery } = this.parts;
    const isLow = !battery.isBusy && battery.isLow(isParked);
    if (!isLow && !this.savesForOutage(isParked, nowMs)) return false;
    return this.choice.fitting.every(
      (pad) => this.parts.member.isTurnedAway(pad) || battery.planner.keepsFailing(pad, nowMs),
    );
  }

  /** Whether the battery or the next job needs `pad`, with or without a command. */
  isNeeded({ reason, isUnfinished }: Demand, pad: PadIndex, nowMs: number): boolean {
    if (isUnfinished || (reason !== 'command' && reason !== 'top-up')) return true;
    const now = this.reason(pad, true, nowMs);
    return now !== null && now !== 'top-up';
  }

  /** Whether a robot that is on `pad` without a turn could charge there. */
  mayChargeWhereItIs(pad: PadIndex, nowMs: number): boolean {
    const { battery, member, sensors } = this.parts;
    const { place, activity } = sensors.filtered;
    // Many robots return to their dock when they are idle, and may then stand by there.
    const wantsPad = place === 'docked' && (!battery.isFull || activity === 'idle');
    if (battery.isUnknown || !wantsPad || member.isTurnedAway(pad)) return false;
    return this.choice.fits(pad) && !battery.planner.isBackingOff(pad, nowMs);
  }
}

function adviceOf(pad: PadIndex | null, reason: Demand['reason']): Advice | null {
  return pad === null ? null : { pad, reason };
}
