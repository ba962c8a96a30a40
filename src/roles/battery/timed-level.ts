/** The level during a charge that the gauge overstates or does not show. */
import type { PadIndex } from '../../protocol/index.ts';
import type { ChargeModel } from './charge-model.ts';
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
  readonly model: ChargeModel;
  readonly full: FullLevel;
  readonly pad: PadIndex;
  readonly level: number | null;
  readonly charging: boolean | null;
}

const NEVER = Number.POSITIVE_INFINITY;

export function timedLevel(charge: Charge, nowMs: number): TimedLevel {
  const { timer, model, full, pad } = charge;
  if (!timer.flows && nowMs >= timer.stopsAtMs) return stoppedLevel(charge, nowMs);
  const leftMs = (to: number): number => model.chargeMs(pad, timer.from, to) - timer.flowedMs;
  let percent = timer.from;
  // The last millisecond may be lost to rounding.
  while (percent + 1 <= full.top && leftMs(percent + 1) < 1) percent += 1;
  const isOver = leftMs(percent + 1) < 1;
  const nextAtMs = isOver ? NEVER : nowMs + leftMs(percent + 1);
  return { percent, isRunning: true, isOver, dueMs: timer.flows ? nextAtMs : timer.stopsAtMs };
}

function stoppedLevel({ timer, full, level, charging }: Charge, nowMs: number): TimedLevel {
  const { from, flowedMs, offset, run } = timer;
  const isDry = charging === false;
  if (level === null)
    return { percent: null, isRunning: false, isOver: isDry && flowedMs > 0, dueMs: NEVER };
  // Without a sensor, the charger may only have slowed down, and still lift the reading a little.
  const lift = isDry || flowedMs === 0 ? 0 : Math.round(offset / 3);
  const percent = Math.max(Math.min(level, from), level - lift);
  const heldAtMs = run.atMs + (isDry ? 0 : 3 * SHORT_PAUSE_MS);
  const mayBeWorn = !full.limit && !charging && nowMs >= heldAtMs && level >= FULL_READING.worn;
  const isAtTop = mayBeWorn || percent >= full.top - (full.limit ? 1 : SUDDEN);
  const isOver = isAtTop && (flowedMs > 0 || full.isAtStop(from));
  return { percent, isRunning: false, isOver, dueMs: nowMs < heldAtMs ? heldAtMs : NEVER };
}
