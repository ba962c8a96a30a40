/** Follows the reading after a charge, while a voltage falls back to what it shows under load. */
import { type ChargeTimer, SHORT_PAUSE_MS } from './charge-timer.ts';
import { FULL_READING, JUMP, LOAD_SETTLES, SUDDEN } from './gauge.ts';
import type { WorkCurve } from './work-curve.ts';

/** The levels before and after a charge, and the one that its time should have given. */
export interface Cycle {
  readonly from: number;
  readonly to: number;
  readonly expected: number;
  readonly ms: number;
  readonly isTimed: boolean;
  /** The current has probably ended by itself. */
  readonly hasStopped: boolean;
  readonly hasPlateau: boolean;
  /** For how long the reading has risen. */
  readonly climbMs: number;
  /** The reading was still rising at the end, so the battery was not full. */
  readonly isRising: boolean;
  /** Otherwise the robot has docked again too soon, and `to` may be too high. */
  readonly isSettled: boolean;
}

/** The level at the end of a charge. Without a work curve, it still lacks what `usedMs` has cost. */
interface EndLevel {
  readonly level: number;
  readonly usedMs: number;
}

/**
 * A voltage settles for up to 20 minutes, but the work of more `points` would blur the result. A
 * reading of 100 hides the fall for three minutes, and one point in two minutes is consumption.
 */
const WINDOW = { points: 12, maxSettles: 400, hiddenSettles: 60, slowSettles: 40 } as const;
/** In multiples of `settleMs`: a voltage makes most of its slow move within this time. */
export const WARM_UP_SETTLES = 100;
/** A fall has levelled off once it is this many times slower, or has rested this many times as long. */
const LEVELLED = 3;
/** The assumed draw at rest, as a share of that at work. */
const REST_SHARE = 0.3;

export class Settling {
  readonly charge: ChargeTimer;
  /** The level at which the charge should have ended; null if it broke off. */
  readonly expected: number | null;
  readonly windowMs: number;
  sinceMs: number;
  /** The time at work, and the working time that everything since the charge has cost. */
  workedMs = 0;
  usedMs = 0;
  /** The level at the end of the charge, as the readings at work have shown it. */
  private underLoad: EndLevel = { level: 0, usedMs: 0 };
  /** The lowest reading, the time until it came, and what its last point took. */
  private fall: { readonly to: number; readonly ms: number; readonly pointMs: number };
  /** The part of the fall that came in jumps. */
  private jumped = 0;
  /**
   * The most that the reading has risen again in small steps, as a voltage does when its load ends.
   * The filter's sags are brief dips below a steady level, which does not exist yet.
   */
  recovery = 0;
  private rise: { readonly from: number; readonly to: number } | null = null;
  private readonly curve: WorkCurve;

  constructor(
    charge: ChargeTimer,
    { expected, isFast }: { expected: number | null; isFast: boolean },
    curve: WorkCurve,
    nowMs: number,
  ) {
    const { settleMs } = charge;
    const wantedMs = curve.meanMs
      ? WINDOW.points * curve.meanMs
      : Math.max(charge.flowedMs / 4, Math.min(charge.flowedMs, WARM_UP_SETTLES * settleMs));
    this.windowMs = isFast
      ? 2 * settleMs
      : Math.max(2 * LOAD_SETTLES * settleMs, Math.min(WINDOW.maxSettles * settleMs, wantedMs));
    this.charge = charge;
    this.expected = expected;
    this.curve = curve;
    this.fall = { to: charge.run.to, ms: 0, pointMs: 0 };
    this.sinceMs = nowMs;
  }

  /** After this time the fall is over, unless the reading moves again. */
  get quietMs(): number {
    const { settleMs, offset } = this.charge;
    const voltageSettles = this.fall.to >= 100 ? WINDOW.hiddenSettles : WINDOW.slowSettles / 2;
    const minSettles = offset ? voltageSettles : LOAD_SETTLES;
    const movingMs = Math.min(
      LEVELLED * this.fall.ms,
      this.fall.ms + WINDOW.slowSettles * settleMs,
    );
    return Math.min(this.windowMs, Math.max(minSettles * settleMs, movingMs));
  }

  get hasWorked(): boolean {
    return this.workedMs >= this.windowMs / 4;
  }

  /** The level at the end of the charge. A reading at rest is higher, so it is the second choice. */
  resultAt(level: number): EndLevel {
    return this.hasWorked && this.charge.offset > 0 ? this.underLoad : this.endLevelOf(level);
  }

  private endLevelOf(level: number, usedMs = this.usedMs): EndLevel {
    const { curve } = this;
    return { level: curve.levelBefore(level, usedMs), usedMs: curve.meanMs ? 0 : usedMs };
  }

  cycleTo(to: number, nowMs: number): Cycle | null {
    const { expected, sinceMs } = this;
    const { from, peak, flowedMs: ms, offset, isBlind, hasPlateau, stopsAtMs } = this.charge;
    if (expected === null) return null;
    const isOnCharger = !isBlind && !this.charge.mayBeRecovery;
    const looksFull = isOnCharger && hasPlateau && peak < 100 && peak >= FULL_READING.worn;
    const hasStopped = looksFull || stopsAtMs <= sinceMs;
    // A reading that is back where it began has nothing left to lose.
    const isSettled =
      isBlind || stopsAtMs <= sinceMs || to <= from + 1 || nowMs >= sinceMs + this.quietMs;
    const { hasClimbed, plateauMs } = this.charge;
    const isRising = hasClimbed && !hasPlateau && peak < 100;
    // A reading that reaches 100 within minutes says nothing about the rest of the charge.
    const climbMs = hasClimbed && ms - plateauMs > SHORT_PAUSE_MS ? ms - plateauMs : ms;
    const isTimed = isBlind || offset > 0;
    return {
      from,
      to,
      expected,
      ms,
      isTimed,
      hasStopped,
      hasPlateau,
      climbMs,
      isRising,
      isSettled,
    };
  }

  /** The filter has shown `level` for `ms`, and follows the battery by `lagMs`. */
  pass(
    level: number,
    ms: number,
    { isWorking, lagMs }: { isWorking: boolean; lagMs: number },
  ): void {
    this.usedMs += isWorking ? ms : REST_SHARE * ms;
    if (!isWorking) return;
    this.workedMs += ms;
    this.underLoad = this.endLevelOf(level, Math.max(0, this.usedMs - lagMs));
  }

  follow(reading: number, isDriving: boolean, nowMs: number): void {
    const drop = this.fall.to - reading;
    // A robot may take long to get off the contacts.
    if (isDriving && this.fall.to === this.charge.run.to) this.sinceMs = nowMs;
    const ms = nowMs - this.sinceMs;
    const isOver = this.fall.to < 100 && ms > this.quietMs;
    if (drop > 0 && !isOver) this.fall = { to: reading, ms, pointMs: (ms - this.fall.ms) / drop };
    if (drop >= JUMP && !isOver) this.jumped += drop;
    const { rise } = this;
    const goesOn = rise && !isDriving && reading >= rise.to && reading < rise.to + SUDDEN;
    this.rise = { from: goesOn ? rise.from : reading, to: reading };
    this.recovery = Math.max(this.recovery, reading - this.rise.from);
  }

  /** A gauge that rises gradually also falls gradually, so a sudden drop is a battery swap. */
  get mirrorsRise(): boolean {
    return this.charge.sudden >= SUDDEN && (this.charge.jump >= SUDDEN || this.jumped === 0);
  }

  /** Apart from its jumps, the reading has fallen as evenly as consumption makes it. */
  get isEven(): boolean {
    const { fall, charge, jumped } = this;
    const points = charge.run.to - jumped - fall.to;
    return points >= SUDDEN && fall.pointMs * (points - 1) <= 1.2 * fall.ms;
  }

  /** A fast battery falls evenly instead, for as long as the robot works. */
  hasLevelled(workedUntilMs: number | null): boolean {
    const { fall, charge } = this;
    const meanMs = fall.ms / (charge.peak - fall.to);
    const lastMs = Math.max(fall.pointMs, (workedUntilMs ?? this.sinceMs) - this.sinceMs - fall.ms);
    return this.jumped > 0 || lastMs >= Math.max(charge.settleMs / 3, LEVELLED * meanMs);
  }
}
