/**
 * A simulated robot body: a battery that drains at work and charges on the pad, plus travel times.
 * It needs no ticks. The state at any time is computed from the last change, and `nextChangeMs`
 * gives the time of the next one.
 */
import type { BodyCommand, BodyReport, DockState } from './body.ts';

/** A body's durations at real-time speed. */
export interface BodyPace {
  /** From `chargeTo` down to `requestBelow`, at work. */
  readonly workMs: number;
  /** From `requestBelow` up to `chargeTo`, on the pad. */
  readonly chargeMs: number;
  /** From work to the pad. */
  readonly driveMs: number;
  /** From the waiting position to the pad. Defaults to `driveMs`: the robot waits at work. */
  readonly nearMs?: number;
  /** Consumption at rest, as a fraction of consumption at work. */
  readonly restShare: number;
}

export interface VirtualBodyOptions {
  /** The speed-up relative to real time. */
  readonly speed: number;
  /** The initial level, 0..100. */
  readonly batteryPercent: number;
  readonly startsDocked?: boolean;
  /** The levels that `pace` refers to. */
  readonly requestBelow: number;
  readonly chargeTo: number;
  /** The body reports whether charging current flows. */
  readonly measures?: boolean;
  /** The last part of the route to the pads leads through corridors. */
  readonly corridors?: boolean;
  /** Without corridors, the body is off the contacts for the second half of its departure. */
  readonly hasLane?: boolean;
  /** Defaults to `USUAL_PACE`. */
  readonly pace?: BodyPace;
  /** The time to clear the pad and its corridors. Defaults to `virtualUndockMs`. */
  readonly undockMs?: number;
}

const MINUTE_MS = 60_000;
export const USUAL_PACE: BodyPace = {
  workMs: 90 * MINUTE_MS,
  chargeMs: 30 * MINUTE_MS,
  driveMs: 30_000,
  restShare: 0.1,
};
/** From full contact until clear of the pad. */
const UNDOCK_MS = 500;
/** The time to drive through the corridors, if there are any. */
const CORRIDOR_MS = 10_000;
const ROUNDING = 1e-6;
/** A change is scheduled this much late, so that rounding never makes it early. */
const EPSILON_MS = 1e-3;

/** The time to clear the pad and its corridors at this speed. */
export function virtualUndockMs(speed: number, corridors = false): number {
  return (corridors ? UNDOCK_MS + CORRIDOR_MS : UNDOCK_MS) / speed;
}

export class VirtualBody {
  private readonly drainPerMs: number;
  private readonly chargePerMs: number;
  private readonly restShare: number;
  private readonly driveMs: number;
  private readonly nearMs: number;
  private readonly measures: boolean;
  /** The drive between the contacts and the point at which the body is clear. */
  private readonly laneMs: number;
  private readonly turnsInLane: boolean;
  readonly undockMs: number;
  private dockState: DockState = 'away';
  /** An approach has started since the last call of `reportsSince`. */
  private hasSetOut = false;
  /** The travel time to the pad from the position at `sinceMs`. */
  private farMs: number;
  private task: 'work' | 'wait' | 'stop' = 'work';
  /** The pad under the body supplies power. */
  private powered = true;
  private isPlugged = false;
  private currentShare = 1;
  private isIdle = false;
  private percent: number;
  private sinceMs: number;
  private worked = 0;
  /** When the current drive ends; null at rest. */
  private arrivesAtMs: number | null = null;
  /** When a leaving body is off the contacts; infinite if it has stopped on them. */
  private offContactsAtMs = Number.NEGATIVE_INFINITY;

  constructor(options: VirtualBodyOptions, nowMs: number) {
    const span = options.chargeTo - options.requestBelow;
    const { workMs, chargeMs, driveMs, nearMs = driveMs, restShare } = options.pace ?? USUAL_PACE;
    this.drainPerMs = (span / workMs) * options.speed;
    this.chargePerMs = (span / chargeMs) * options.speed;
    this.driveMs = driveMs / options.speed;
    this.restShare = restShare;
    this.measures = options.measures ?? false;
    const usualUndockMs = virtualUndockMs(options.speed, options.corridors);
    this.undockMs = options.undockMs ?? usualUndockMs;
    const shortened = Math.min(1, this.undockMs / usualUndockMs);
    this.turnsInLane = !!options.hasLane && !options.corridors;
    const ownLaneMs = options.hasLane ? this.undockMs / 2 : 0;
    this.laneMs = options.corridors ? (shortened * CORRIDOR_MS) / options.speed : ownLaneMs;
    this.nearMs = Math.max(Math.min(nearMs, driveMs) / options.speed, this.laneMs);
    this.farMs = this.driveMs;
    this.percent = options.batteryPercent;
    if (options.startsDocked) this.dockState = 'docked';
    this.sinceMs = nowMs;
  }

  report(nowMs: number): BodyReport {
    this.advance(nowMs);
    return {
      place: this.dockState,
      batteryPercent: Math.floor(this.percent + ROUNDING),
      charging: this.measures ? this.isCharging && this.currentShare !== 0 : null,
      fault: null,
      alarm: null,
    };
  }

  /**
   * The reports that follow `previous`, in order. Even an approach that was aborted immediately is
   * reported.
   */
  reportsSince(previous: BodyReport, nowMs: number): BodyReport[] {
    const report = this.report(nowMs);
    const turned = this.hasSetOut && previous.place === 'away' && report.place === 'away';
    this.hasSetOut = false;
    return turned ? [{ ...report, place: 'approaching' }, report] : [report];
  }

  /** The total working time, in milliseconds of the caller's clock. */
  workedMs(nowMs: number): number {
    this.advance(nowMs);
    return this.worked;
  }

  /** Sets whether the pad charges the body while it is docked. */
  setPower(on: boolean, nowMs: number): void {
    this.advance(nowMs);
    this.powered = on;
  }

  /** A cable charges the body wherever it is. */
  setPlugged(isPlugged: boolean, nowMs: number): void {
    this.advance(nowMs);
    this.isPlugged = isPlugged;
  }

  /** Scales the charging current. A negative share is a share of the resting consumption. */
  setCurrent(share: number, nowMs: number): void {
    this.advance(nowMs);
    this.currentShare = share;
  }

  /** An idle body has no job: told to work, it stays where it is and draws its resting power. */
  setIdle(isIdle: boolean, nowMs: number): void {
    this.advance(nowMs);
    this.isIdle = isIdle;
  }

  /** Whether the working time is growing. */
  isWorking(nowMs: number): boolean {
    this.advance(nowMs);
    return this.dockState === 'away' && !this.resting;
  }

  isOnContacts(nowMs: number): boolean {
    this.advance(nowMs);
    return (
      this.dockState === 'docked' || (this.dockState === 'leaving' && nowMs < this.offContactsAtMs)
    );
  }

  /** An approach has reached the lane. One that has stopped is assumed to have stopped there. */
  hasReachedLane(nowMs: number): boolean {
    return (this.arrivesAtMs ?? nowMs) - nowMs <= this.laneMs;
  }

  /** Simulates an approach that misses the contacts: the body drives out again. */
  miss(nowMs: number): void {
    this.dockState = 'leaving';
    this.arrivesAtMs = nowMs + this.laneMs;
    this.offContactsAtMs = nowMs;
  }

  /** Simulates a drive that ends off the contacts, but in the way of other robots. */
  putInFront(nowMs: number): void {
    this.advance(nowMs);
    this.miss(nowMs);
    this.arrivesAtMs = null;
  }

  /** Simulates an operator putting the robot on a pad. */
  putOnPad(nowMs: number): void {
    this.advance(nowMs);
    this.dockState = 'docked';
    this.arrivesAtMs = null;
  }

  /** Simulates an operator carrying the robot clear of the pads. */
  carryAway(nowMs: number): void {
    this.advance(nowMs);
    this.dockState = 'away';
    this.arrivesAtMs = null;
  }

  command(command: BodyCommand, nowMs: number): void {
    this.advance(nowMs);
    this.task = command.do === 'wait' || command.do === 'stop' ? command.do : 'work';
    if (command.do === 'stop') this.stop(nowMs);
    else if (command.do === 'approach' && this.maySetOut(nowMs)) {
      this.dockState = 'approaching';
      this.hasSetOut = true;
      this.arrivesAtMs = nowMs + this.farMs;
    } else if (command.do === 'approach' && this.dockState === 'approaching')
      this.arrivesAtMs ??= nowMs + this.farMs;
    else if (command.do === 'leave' && this.dockState === 'approaching') this.turnRound(nowMs);
    else if (command.do === 'leave' && this.dockState !== 'away') this.leave(nowMs);
  }

  private maySetOut(nowMs: number): boolean {
    if (this.dockState !== 'leaving') return this.dockState === 'away';
    return this.turnsInLane && !this.isOnContacts(nowMs);
  }

  private stop(nowMs: number): void {
    this.arrivesAtMs = null;
    if (nowMs < this.offContactsAtMs) this.offContactsAtMs = Number.POSITIVE_INFINITY;
  }

  /** Backing out of the lane takes as long as the drive into it did. */
  private turnRound(nowMs: number): void {
    const leftMs = Math.max(0, (this.arrivesAtMs ?? nowMs) - nowMs);
    const deepMs = this.laneMs - leftMs;
    this.farMs = Math.max(leftMs, this.nearMs);
    this.dockState = deepMs > 0 ? 'leaving' : 'away';
    this.arrivesAtMs = deepMs > 0 ? nowMs + deepMs : null;
    this.offContactsAtMs = nowMs;
  }

  private leave(nowMs: number): void {
    const touches = this.isOnContacts(nowMs);
    this.dockState = 'leaving';
    if (this.arrivesAtMs !== null) return;
    this.arrivesAtMs = nowMs + (touches ? this.undockMs : this.laneMs);
    if (touches) this.offContactsAtMs = this.arrivesAtMs - this.laneMs;
  }

  /** When the report will next change, unless a command arrives first. */
  nextChangeMs(nowMs: number): number {
    this.advance(nowMs);
    const rate = this.ratePerMs();
    const shown = Math.floor(this.percent + ROUNDING);
    const step = rate > 0 ? shown + 1 - ROUNDING - this.percent : this.percent - shown + ROUNDING;
    const atLimit = rate > 0 ? this.percent >= 100 : this.percent <= 0;
    const percentMs = atLimit
      ? Number.POSITIVE_INFINITY
      : nowMs + step / Math.abs(rate) + EPSILON_MS;
    const offMs = this.offContactsAtMs > nowMs ? this.offContactsAtMs : Number.POSITIVE_INFINITY;
    return Math.min(percentMs, offMs, this.arrivesAtMs ?? Number.POSITIVE_INFINITY);
  }

  private ratePerMs(): number {
    const { currentShare: share } = this;
    if (this.isCharging)
      return share * (share < 0 ? this.restShare * this.drainPerMs : this.chargePerMs);
    return -this.drainPerMs * (this.resting || this.dockState === 'docked' ? this.restShare : 1);
  }

  /** Working moves the body away from the pads, and waiting moves it closer. */
  private move(forMs: number): void {
    if (this.task === 'wait') this.farMs = Math.max(this.nearMs, this.farMs - forMs);
    if (this.resting) return;
    this.farMs = Math.min(this.driveMs, this.farMs + forMs);
    this.worked += forMs;
  }

  private get resting(): boolean {
    return this.task !== 'work' || (this.isIdle && this.dockState === 'away');
  }

  private get isCharging(): boolean {
    return this.isPlugged || (this.dockState === 'docked' && this.powered);
  }

  private advance(nowMs: number): void {
    const arrival = this.arrivesAtMs;
    if (arrival !== null && arrival <= nowMs) {
      this.flow(arrival);
      this.arrivesAtMs = null;
      if (this.dockState === 'leaving') this.farMs = this.nearMs;
      this.dockState = this.dockState === 'approaching' ? 'docked' : 'away';
    }
    this.flow(nowMs);
  }

  private flow(toMs: number): void {
    const flowed = this.percent + this.ratePerMs() * (toMs - this.sinceMs);
    this.percent = Math.min(100, Math.max(0, flowed));
    if (this.dockState === 'away') this.move(Math.max(0, toMs - this.sinceMs));
    this.sinceMs = Math.max(this.sinceMs, toMs);
  }
}
