/**
 * Nobody can tell a dead member from a slow one. A detector of failures can only wait, and learn from its mistakes.
 *
 * If it waits longer after each of them, and pauses have some bound, known or not, then one day it makes none any more: it is
 * eventually perfect (Chandra & Toueg 1996, figure 10). The price is paid when somebody does die.
 */
import { noteSign, startWatch, suspectAtMs } from '../../../src/protocol/index.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import { Chance } from '../../world/chance.ts';

export interface Detector {
  /** A sign of life came. */
  hear(nowMs: number): void;
  /** When it takes the member for dead, if it hears nothing more. */
  suspectsAtMs(): number;
}

const { beatMs, slotMs } = LAN_TIMING;

export const DETECTORS = {
  'three beats': () => patientDetector(0),
  'and one more after each mistake': () => patientDetector(beatMs),
  Roost: (): Detector => {
    const watch = startWatch(0, beatMs);
    const suspectsAtMs = (): number => suspectAtMs(watch, slotMs);
    return {
      suspectsAtMs,
      hear(nowMs) {
        watch.suspected = nowMs > suspectsAtMs();
        noteSign(watch, nowMs, beatMs);
      },
    };
  },
} as const;

/** Waits for three beats, and for `stepMs` more after each mistake. */
export function patientDetector(stepMs: number): Detector {
  let heardAtMs = 0;
  let waitMs = 3 * beatMs;
  return {
    suspectsAtMs: () => heardAtMs + waitMs,
    hear(nowMs) {
      if (nowMs > heardAtMs + waitMs) waitMs += stepMs;
      heardAtMs = nowMs;
    },
  };
}

export type DetectorName = keyof typeof DETECTORS;

export interface Watched {
  /** By hour: how often the member was taken for dead, and was not. */
  readonly mistakes: readonly number[];
  /** From its last sign until it is taken for dead, in the end. */
  readonly noticedMs: number;
}

const HOUR_MS = 3_600_000;
const MAX_PAUSE_MS = 2000;

/** A member beats for some hours, stands still before every hundredth beat or so, and dies. */
export function watch(name: DetectorName, seed: number, hours: number): Watched {
  const chance = new Chance(seed, 'pauses');
  const detector = DETECTORS[name]();
  const mistakes = Array.from({ length: hours }, () => 0);
  let nowMs = 0;
  for (;;) {
    const pauseMs = chance.happens(0.01) ? chance.between(0, MAX_PAUSE_MS) : 0;
    const nextMs = nowMs + beatMs + pauseMs;
    const suspectsAtMs = detector.suspectsAtMs();
    if (nextMs >= hours * HOUR_MS) return { mistakes, noticedMs: suspectsAtMs - nowMs };
    if (nextMs > suspectsAtMs) mistakes[Math.floor(nextMs / HOUR_MS)]! += 1;
    detector.hear(nextMs);
    nowMs = nextMs;
  }
}
