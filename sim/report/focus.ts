/**
 * Chooses the initial view of a report: the time leading up to the failure, with neither too many
 * frames to read nor too few to explain it.
 */

import type { Span } from '../../viewer/span.ts';
import type { Failure } from '../world/failure.ts';
import type { Clash } from './occupancy.ts';

interface Evidence {
  readonly whole: Span;
  readonly failure: Failure | null;
  /** When frames were sent, in order of time, milliseconds. */
  readonly framesMs: readonly number[];
  readonly clashes: readonly Clash[];
  /** When faults ended, milliseconds. */
  readonly healsMs: readonly number[];
}

/** The most arrows that are still distinguishable on a screen. */
const MAX_FRAMES = 120;
/** The fewest frames that still explain a failure. */
const MIN_FRAMES = 25;
/** Room after the failure and before the beginning, as a share of the time in between. */
const MARGIN = 0.12;
/** The default span if there are no frames to give a time scale. */
const BLIND_MS = 30_000;

export function focusOf({ whole, failure, framesMs, clashes, healsMs }: Evidence): Span {
  if (!failure) return whole;
  const { atMs } = failure;
  const before = framesMs.filter((sentMs) => sentMs <= atMs);
  const back = (count: number): number =>
    before.length === 0 ? atMs - BLIND_MS : before[Math.max(0, before.length - count)]!;
  const begunMs = beginningOf(failure, clashes, healsMs) ?? back(MIN_FRAMES);
  const fromMs = Math.min(Math.max(begunMs, back(MAX_FRAMES)), back(MIN_FRAMES));
  const marginMs = Math.max(1, atMs - fromMs) * MARGIN;
  return { fromMs: Math.max(whole.fromMs, fromMs - marginMs), toMs: atMs + marginMs };
}

/** When the violated condition began, if the guarantee implies that. */
function beginningOf(
  { promise, atMs }: Failure,
  clashes: readonly Clash[],
  healsMs: readonly number[],
): number | null {
  if (promise === 'S1') return clashes.find(({ toMs }) => toMs >= atMs)?.fromMs ?? null;
  if (promise.startsWith('L')) return healsMs.findLast((healMs) => healMs <= atMs) ?? null;
  return null;
}
