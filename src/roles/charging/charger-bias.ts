/**
 * Estimates the bias of a voltage-based gauge, which reads too high on the charger. The bias looks
 * like a recalibration until the reading falls back after undocking, so the first such charge ends
 * early. Later charges subtract the measured bias.
 */

/** A change of this many percentage points within the times below is too fast to be real. */
export const JUMP = 10;
/**
 * In multiples of `settleMs`: a filtered gauge needs time to rise, and to start and end its fall.
 */
const RISE_SETTLES = 3;
const FALL_SETTLES = 5;
/** A gradual fall gets a shorter window, or a fast discharge would be mistaken for one. */
const RAMP_SETTLES = 2;
const MEASURE_SETTLES = 20;
/** A battery never leaves the pad with less than it arrived with, within this tolerance. */
const NOISE = 5;

interface Docking {
  readonly from: number;
  /** The highest reading on the pad. */
  peak: number;
  /** When the reading first rose. */
  roseAtMs: number | null;
  /** The part of the gain that was too fast to be real. */
  rise: number;
  hasJumped: boolean;
  undockedAtMs: number | null;
  hasFallen: boolean;
}

function dockingFrom(from: number): Docking {
  const nothing = { roseAtMs: null, rise: 0, hasJumped: false, hasFallen: false };
  return { from, peak: from, undockedAtMs: null, ...nothing };
}

export class ChargerBias {
  /** The bias in percentage points; 0 if the gauge has shown none. */
  points = 0;
  private docking: Docking | null = null;
  private readonly settleMs: number;

  constructor(settleMs: number) {
    this.settleMs = settleMs;
  }

  /** The battery level for a reading, corrected for the bias. */
  levelOf(reading: number): number {
    const { docking, points } = this;
    if (points === 0 || docking?.undockedAtMs !== null) return reading;
    const { from, peak, rise, hasJumped } = docking;
    // A bias that has shrunk or vanished would otherwise hide the charge and never be unlearned.
    const bias = hasJumped || rise < JUMP ? Math.min(points, rise) : points;
    return Math.max(from, peak - bias);
  }

  /** The robot has just undocked, and the reading has yet to fall back. */
  get isAboutToFall(): boolean {
    const { docking, points } = this;
    if (points === 0 || !docking || docking.undockedAtMs === null) return false;
    return docking.rise >= JUMP && !docking.hasFallen;
  }

  /** Whether the reading may be following the charger's voltage, and so is useless for rates. */
  isMoving(nowMs: number): boolean {
    const { docking, settleMs } = this;
    if (!docking) return false;
    const { undockedAtMs, roseAtMs, hasFallen } = docking;
    return undockedAtMs === null
      ? nowMs < (roseAtMs ?? nowMs) + RISE_SETTLES * settleMs
      : hasFallen;
  }

  /** The accepted reading has changed from `before` to `reading`. The two may be equal. */
  update(before: number, reading: number, isDocked: boolean, nowMs: number): void {
    if (isDocked) this.noteOnPad(before, reading, nowMs);
    else if (this.docking) this.noteAfterwards(this.docking, before, reading, nowMs);
  }

  private noteOnPad(before: number, reading: number, nowMs: number): void {
    if (this.docking?.undockedAtMs !== null) this.docking = dockingFrom(before);
    // The charger has switched off, so the reading is the true level again.
    else if (this.points > 0 && before - reading >= JUMP) this.docking = dockingFrom(reading);
    const { docking } = this;
    const step = reading - docking.peak;
    if (step <= 0) return;
    docking.peak = reading;
    docking.roseAtMs ??= nowMs;
    docking.hasJumped ||= step >= JUMP;
    if (step >= JUMP || this.isMoving(nowMs)) docking.rise += step;
  }

  private noteAfterwards(docking: Docking, before: number, reading: number, nowMs: number): void {
    const { from, peak, rise, hasJumped, hasFallen } = docking;
    docking.undockedAtMs ??= nowMs;
    const withinMs = (hasFallen ? MEASURE_SETTLES : FALL_SETTLES) * this.settleMs;
    if (nowMs - docking.undockedAtMs >= withinMs) {
      if (!hasFallen && peak - from >= JUMP) this.points = 0;
      this.docking = null;
      return;
    }
    const fall = peak - reading;
    // A gauge that rises gradually also falls gradually; a sudden drop means a battery swap.
    const isAlike = hasJumped || before - reading < JUMP;
    const isQuick =
      before - reading >= JUMP || nowMs - docking.undockedAtMs <= RAMP_SETTLES * this.settleMs;
    if (!isAlike || reading <= from - NOISE) {
      // The reading is below its level at docking, so the fall was real.
      if (hasFallen && before - reading < JUMP && isQuick) this.points = 0;
      this.docking = null;
    } else if ((hasFallen || isQuick) && rise >= JUMP && fall >= Math.max(JUMP, rise / 2)) {
      docking.hasFallen = true;
      this.points = Math.max(this.points, fall);
    }
  }
}
