/** Chooses among the pads that a robot fits, from what it has overheard of their queues. */
import {
  isCorridor,
  type Member,
  memberId,
  type PadIndex,
  type PadUse,
} from '../protocol/index.ts';
import type { ChargePlanner } from './charging/charge-planner.ts';
import type { ChargingSettings } from './charging/levels.ts';
import { choosePad, type PadOffer, weightOf } from './charging/pad-selection.ts';
import type { Sensors } from './robot/sensors.ts';
import type { RobotBattery } from './robot-battery.ts';

/** A second request is worth its frames only if it gains this many queue positions. */
const MIN_POSITIONS_GAINED = 2;
/** The wait for an occupant that gives way, in visits. A free pad is still the better choice. */
const GIVING_WAY: Readonly<Record<PadUse, number>> = { charge: 0, 'top-up': 0.4, standby: 0.2 };

export class PadChoice {
  /** The pads that the robot fits. */
  readonly fitting: readonly PadIndex[];
  private outageSinceMs: number | null = null;
  private readonly member: Member;
  private readonly planner: ChargePlanner;
  private readonly levels: ChargingSettings;
  private readonly sensors: Sensors;

  constructor(member: Member, { planner, levels }: RobotBattery, sensors: Sensors) {
    this.member = member;
    this.planner = planner;
    this.levels = levels;
    this.sensors = sensors;
    this.fitting = member.pads.map(({ index }) => index).filter((pad) => this.fits(pad));
  }

  fits(pad: PadIndex): boolean {
    return !isCorridor(this.member.facts.roster, pad) && (this.levels.pads?.includes(pad) ?? true);
  }

  /** How many robots would charge before this one. An occupant that gives way does not count. */
  ahead(pad: PadIndex): number {
    return this.givesWay(pad) ? this.waiting(pad) : this.member.lines.ahead(pad);
  }

  /** How many other robots wait for the pad. The occupant's request is open too, but is served. */
  waiting(pad: PadIndex): number {
    const { lines, pads } = this.member;
    const { docked, inside, holder } = pads[pad]!.view;
    const occupant = docked?.robot ?? (inside ? holder : null);
    return lines.waitingAt(pad).filter(({ robot }) => robot !== occupant).length;
  }

  private givesWay(pad: PadIndex): boolean {
    return (this.member.pads[pad]!.view.use ?? 'charge') !== 'charge';
  }

  /** Whether the robot could use the pad now, and no robot is charging there. */
  isSpare(pad: PadIndex, nowMs: number): boolean {
    const { member } = this;
    if (!this.fits(pad) || member.isOutOfOrder(pad) || member.isTurnedAway(pad)) return false;
    const { use } = member.pads[pad]!.view;
    return (use === null || use === 'standby') && !this.avoids(pad, nowMs);
  }

  /** Whether no other robot uses or wants the pad, so that this one could stand by there. */
  isEmpty(pad: PadIndex): boolean {
    const { view, service } = this.member.pads[pad]!;
    const isUnused = view.use === null && !this.isServing(pad) && this.waiting(pad) === 0;
    return isUnused && service === 'open' && this.seemsClear(pad);
  }

  /** Whether a robot that has docked at `pad` may give up its turn at `intended` to charge there. */
  mayReplace(intended: PadIndex, pad: PadIndex): boolean {
    const { member } = this;
    // The robot holds the corridors of the intended pad, but may have driven through others.
    if ([intended, pad].some((one) => member.facts.roster.pads[one]!.through?.length)) return false;
    const isOpen = !member.isOutOfOrder(pad) && !member.isTurnedAway(pad);
    return this.fits(pad) && isOpen && member.lines.ahead(pad) === 0;
  }

  /** A pad that has failed has the shortest queue, so it must not be chosen while another works. */
  private avoids(pad: PadIndex, nowMs: number): boolean {
    const { planner } = this;
    if (planner.isBackingOff(pad, nowMs) || this.isRisky(pad, nowMs)) return true;
    return planner.isSuspect(pad, nowMs) && this.hasWorking(nowMs);
  }

  /** A robot may have been left on the pad, and there is a pad without that risk. */
  isRisky(pad: PadIndex, nowMs: number): boolean {
    return !this.seemsClear(pad) && this.usable(nowMs).some((other) => this.seemsClear(other));
  }

  private seemsClear(pad: PadIndex): boolean {
    return this.member.pads[pad]!.leftRobot === null;
  }

  /** Whether a pad other than `pad` may charge the robot. */
  hasOther(pad: PadIndex, nowMs: number): boolean {
    return this.usable(nowMs).some((other) => other !== pad);
  }

  isServing(pad: PadIndex): boolean {
    return this.member.pads[pad]!.view.served !== null;
  }

  usable(nowMs: number): PadIndex[] {
    return this.fitting.filter(
      (pad) => this.works(pad, nowMs) && !this.planner.isBackingOff(pad, nowMs),
    );
  }

  /** Whether the robot knows of nothing that keeps the pad from charging it. */
  private works(pad: PadIndex, nowMs: number): boolean {
    const { member, planner } = this;
    return !member.isOutOfOrder(pad) && !member.isTurnedAway(pad) && !planner.isSuspect(pad, nowMs);
  }

  /** Starts or ends an outage. A failed pad is soon presumed to work, so only a turn ends one. */
  observe(nowMs: number): void {
    const { fitting } = this;
    const serves = (pad: PadIndex): boolean => this.isServing(pad) && this.works(pad, nowMs);
    if (!this.hasWorking(nowMs)) this.outageSinceMs ??= nowMs;
    else if (this.outageSinceMs !== null && (this.planner.hasGained || fitting.some(serves)))
      this.outageSinceMs = null;
  }

  get isInOutage(): boolean {
    return this.outageSinceMs !== null;
  }

  /** For how long the robot has had no working pad. */
  outageMs(nowMs: number): number {
    return nowMs - (this.outageSinceMs ?? nowMs);
  }

  private hasWorking(nowMs: number): boolean {
    return this.fitting.some((pad) => this.works(pad, nowMs));
  }

  /** The best pad that the robot is not avoiding after a failed turn. */
  bestNow(nowMs: number): PadIndex | null {
    return this.best((pad) => this.avoids(pad, nowMs));
  }

  /**
   * The best pad to wait for, a faulty one only as a last resort. Null if all pads are excluded.
   */
  best(avoids: (pad: PadIndex) => boolean): PadIndex | null {
    const { member } = this;
    const pads = this.fitting.filter((pad) => !avoids(pad) && !member.isTurnedAway(pad));
    if (pads.length <= 1) return pads[0] ?? null;
    const working = pads.filter((pad) => !member.isOutOfOrder(pad));
    const clear = working.filter((pad) => this.seemsClear(pad));
    const offers = [clear, working, pads]
      .find(({ length }) => length > 0)!
      .map((pad) => this.offer(pad));
    return choosePad(offers, this.planner.visitMs);
  }

  private offer(pad: PadIndex): PadOffer {
    const { roster, self } = this.member.facts;
    const ahead = this.ahead(pad);
    return {
      pad,
      ahead: ahead + GIVING_WAY[this.member.pads[pad]!.view.use ?? 'charge'],
      wayMs: this.planner.wayMs(pad, ahead, this.sensors.filtered.reachMs?.[pad]),
      weight: weightOf(memberId(roster, self), roster.pads[pad]!.id),
    };
  }

  /** Another pad that would serve this robot sooner than `pad`, even from the end of its queue. */
  better(pad: PadIndex, nowMs: number): PadIndex | null {
    const { member } = this;
    const before = member.lines.before(pad) - (this.givesWay(pad) ? 1 : 0);
    // Only the first robot that gains switches. Those behind it re-evaluate after its request.
    const gains = (other: PadIndex): boolean =>
      other !== pad &&
      (this.ahead(other) === before - MIN_POSITIONS_GAINED ||
        // A robot must not wait while another pad is used for a top-up.
        (this.ahead(other) === 0 && before === 1 && this.givesWay(other)));
    if (!member.pads.some(({ index }) => gains(index))) return null;
    const other = this.best((each) => each === pad || this.avoids(each, nowMs));
    return other !== null && !member.isOutOfOrder(other) && gains(other) ? other : null;
  }

  /** Whether to give up on `pad`: it refuses this robot, or it is faulty and another pad works. */
  shouldMove(pad: PadIndex, nowMs: number): boolean {
    const { member } = this;
    if (member.isTurnedAway(pad) || this.isRisky(pad, nowMs)) return true;
    if (!member.isOutOfOrder(pad)) return false;
    const other = this.bestNow(nowMs);
    return other !== null && !member.isOutOfOrder(other);
  }

  /** Whether a top-up that is queued at `pad` would delay a robot that has asked later. */
  holdsUpOthers(pad: PadIndex): boolean {
    const { member } = this;
    const { use, holder } = member.pads[pad]!.view;
    const isTaken = use === 'charge' && holder !== member.facts.self;
    const isSlow = isTaken || use === 'top-up' || member.isOutOfOrder(pad);
    return isSlow && member.lines.position(pad) <= this.waiting(pad);
  }
}
