/** The level during a charge that the gauge overstates or does not show. */
import type { PadIndex } from '../../protocol/index.ts';
import { type ChargeTime, MAX_STAY } from './charge-time.ts';
import { type ChargeTimer, SHORT_PAUSE_MS } from './charge-timer.ts';
import type { FullLevel } from './full-level.ts';
import { FULL_READING, SUDDEN } from './gauge.ts';

export interface TimedLevel {
  readonly percent: number | null;
  /** Otherwise the current has stopped, and `percent` comes from the reading. */
  readonly isRunning: boolean;
  /** The battery should be full. */
  readonly isOver: boolean;
  readonly dueMs: number;
}

interface Charge {
  readonly timer: ChargeTimer;
  readonly time: ChargeTime;
  readonly full: FullLevel;
  readonly pad: PadIndex;
  readonly level: number | null;
  readonly charging: boolean | null;
}

const NEVER = Number.POSITIVE_INFINITY;

export function timedLevel(charge: Charge, nowMs: number): TimedLevel {
  const { timer, time, pad } = charge;
  if (!timer.flows && nowMs >= timer.stopsAtMs) return stoppedLevel(charge, nowMs);
  const leftMs = (to: number): number => time.chargeMs(pad, timer.from, to) - timer.flowedMs;
  let percent = timer.from;
  // The last millisecond may be lost to rounding.
  while (percent + 1 <= time.top && leftMs(percent + 1) < 1) percent += 1;
  const most = ceilingOf(charge);
  if ((percent > most || timer.isPaused) && timer.flows) {
    const dueMs = nowMs + time.percentMs(pad);
    return { percent: Math.min(percent, most), isRunning: true, isOver: false, dueMs };
  }
  const isOver = leftMs(percent + 1) < 1 || (!!time.statedMs && hasEndedNearFull(charge, percent));
  const nextAtMs = isOver ? NEVER : nowMs + leftMs(percent + 1);
  return { percent, isRunning: true, isOver, dueMs: timer.flows ? nextAtMs : timer.stopsAtMs };
}

/** Nothing corrects a stated time, so a lifted reading that still rises may prolong the charge. */
function ceilingOf({ timer, time }: Charge): number {
  const { from, peak, flowedMs, hasPlateau, isBlind } = timer;
  const mayLast = flowedMs < MAX_STAY * (time.statedMs ?? 0) && !hasPlateau && !isBlind;
  return mayLast && peak < 100 ? Math.max(from, peak - SUDDEN) : 100;
}

function hasEndedNearFull({ charging, level }: Charge, percent: number): boolean {
  return charging === false && Math.min(percent, level ?? 0) >= FULL_READING.healthy;
}

function stoppedLevel({ timer, full, level, charging }: Charge, nowMs: number): TimedLevel {
  const { from, flowedMs, offset, run } = timer;
  const hasNoCurrent = charging === false;
  if (level === null)
    return { percent: null, isRunning: false, isOver: hasNoCurrent && flowedMs > 0, dueMs: NEVER };
  // Without a sensor, the charger may only have slowed down, and still lift the reading a little.
  const lift = hasNoCurrent || flowedMs === 0 ? 0 : Math.round(offset / 3);
  const percent = Math.max(Math.min(level, from), level - lift);
  const heldAtMs = run.atMs + (hasNoCurrent ? 0 : 3 * SHORT_PAUSE_MS);
  const mayBeWorn = !full.limit && !charging && nowMs >= heldAtMs && level >= FULL_READING.worn;
  const isAtTop = mayBeWorn || percent >= full.top - (full.limit ? 1 : SUDDEN);
  const isOver = isAtTop && (flowedMs > 0 || full.isAtStop(from));
  return { percent, isRunning: false, isOver, dueMs: nowMs < heldAtMs ? heldAtMs : NEVER };
}
