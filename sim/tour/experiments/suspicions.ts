/**
 * Measures false suspicions. A failure detector cannot tell a dead member from a slow one; it can
 * only wait and adapt.
 *
 * If it lengthens its timeout after each mistake, and pauses have some bound, known or not, it
 * eventually makes no more mistakes: it is eventually perfect (Chandra & Toueg 1996, figure 10).
 * The price is slower detection of real crashes.
 */

import { noteSign, startWatch, suspectAtMs } from '../../../src/protocol/index.ts';
import { LAN_TIMING } from '../../../src/radio/timing.ts';
import { RandomStream } from '../../world/random-stream.ts';

interface Detector {
  /** Records a sign of life. */
  hear(nowMs: number): void;
  /** When the member will be suspected if nothing more arrives. */
  suspectsAtMs(): number;
}

const { beatMs, slotMs } = LAN_TIMING;

export const DETECTORS = {
  'fixed (3 heartbeats)': () => timeoutDetector(0),
  'increasing (+1 per mistake)': () => timeoutDetector(beatMs),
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
export function timeoutDetector(stepMs: number): Detector {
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

interface Watched {
  /** False suspicions in each hour. */
  readonly mistakes: readonly number[];
  /** The time from the member's last heartbeat until its crash is detected. */
  readonly noticedMs: number;
}

const HOUR_MS = 3_600_000;
const MAX_PAUSE_MS = 2000;

/** A member sends heartbeats for some hours, pauses before about one in a hundred, and dies. */
export function watch(name: DetectorName, seed: number, hours: number): Watched {
  const random = new RandomStream(seed, 'pauses');
  const detector = DETECTORS[name]();
  const mistakes = Array.from({ length: hours }, () => 0);
  let nowMs = 0;
  for (;;) {
    const pauseMs = random.happens(0.01) ? random.between(0, MAX_PAUSE_MS) : 0;
    const nextMs = nowMs + beatMs + pauseMs;
    const suspectsAtMs = detector.suspectsAtMs();
    if (nextMs >= hours * HOUR_MS) return { mistakes, noticedMs: suspectsAtMs - nowMs };
    if (nextMs > suspectsAtMs) mistakes[Math.floor(nextMs / HOUR_MS)]! += 1;
    detector.hear(nextMs);
    nowMs = nextMs;
  }
}
