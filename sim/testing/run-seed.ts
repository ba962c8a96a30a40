/** One run of `roost test`: mishaps one after another, and then a last charge for every robot. */

import { formatDuration } from '../../src/common/format.ts';
import { DEGREE } from '../floor/geometry.ts';
import type { FloorSummary } from '../floor/judge.ts';
import { RandomStream } from '../world/random-stream.ts';
import type { Mishap } from './mishap-kinds.ts';
import { MISHAPS, type Script, sendToCharge, watch } from './mishaps.ts';
import type { Setup } from './setup.ts';
import { type Failure, type LogLine, Simulation } from './simulation.ts';

export interface SeedPlan {
  readonly seed: number;
  readonly forMs: number;
  readonly mishaps: readonly Mishap[];
  readonly isRecorded?: boolean;
}

export interface SeedResult extends Omit<FloorSummary, 'failures'> {
  readonly seed: number;
  readonly seconds: number;
  /** Those that have begun, each with what has happened. */
  readonly mishaps: readonly (Mishap & { readonly text: string })[];
  /** A run ends with its first failure. */
  readonly failure: Failure | null;
  readonly log: readonly LogLine[];
  readonly frames: readonly Frame[];
}

/** Roost's longest usual wait, which is for a docked lease, and a generous turn. */
const RECOVERY_MS = { base: 600_000, perRobot: 60_000 } as const;

export async function runSeed(
  setup: Setup,
  plan: SeedPlan,
  onProgress: (share: number) => void = () => {},
): Promise<SeedResult> {
  using floor = await Simulation.start(setup, plan.seed);
  const mishaps: (Mishap & { text: string })[] = [];
  const finishRecording = plan.isRecorded ? recordFrames(floor) : null;
  const script = shift(floor, plan, mishaps);
  let isOver = false;
  floor.onStep.push(() => {
    isOver ||= floor.failures.length > 0 || script.next().done === true;
    if (floor.nowMs % 5000 === 0) onProgress(Math.min(1, floor.nowMs / plan.forMs));
  });
  await floor.advance(() => isOver, Number.POSITIVE_INFINITY);
  script.return();
  const { failures: _, ...summary } = floor.floor.judge.summary;
  const { seconds, failures, log } = floor;
  const frames = finishRecording?.() ?? [];
  return {
    seed: plan.seed,
    seconds,
    ...summary,
    mishaps,
    failure: failures[0] ?? null,
    log: [...log],
    frames,
  };
}

function* shift(floor: Simulation, plan: SeedPlan, begun: (Mishap & { text: string })[]): Script {
  const { computers, log } = floor;
  const { judge } = floor.floor;
  let calmSinceMs = 0;
  for (const mishap of plan.mishaps) {
    yield* watch(floor, (mishap.atMs - floor.nowMs) / 1000);
    const { seconds } = floor;
    try {
      // Its own stream, so that it stays the same when the shrinker removes others.
      yield* MISHAPS[mishap.kind](
        floor,
        new RandomStream(plan.seed, `${mishap.kind} ${mishap.atMs}`),
      );
    } finally {
      const events = log.filter(({ robot, atSeconds }) => robot === null && atSeconds >= seconds);
      const moments = Map.groupBy(events, ({ atSeconds }) => formatDuration(1000 * atSeconds));
      const text =
        [...moments]
          .map(([at, same]) => `at ${at}, ${same.map(({ text }) => text).join(', and ')}`)
          .join('; ') || 'no robot was in the right place';
      begun.push({ ...mishap, text });
    }
    calmSinceMs = floor.nowMs;
  }
  yield* watch(floor, (plan.forMs - floor.nowMs) / 1000);
  const limitMs = RECOVERY_MS.base + RECOVERY_MS.perRobot * computers.length;
  const sinceMs = Math.max(calmSinceMs, floor.nowMs - limitMs);
  const late = () => computers.filter(({ rover }) => judge.chargedAtMs(rover) <= sinceMs);
  for (const endMs = floor.nowMs + limitMs; late().length > 0; yield* watch(floor, 1)) {
    sendToCharge(late());
    if (floor.nowMs < endMs) continue;
    const { id } = late()[0]!;
    judge.fail(
      'never-charged',
      [id],
      `${id} has not charged for ${formatDuration(floor.nowMs - sinceMs)} without a mishap`,
    );
  }
}

/** Returns a run with the same failure, from which no further mishap can be removed. */
export async function shrink(
  setup: Setup,
  plan: SeedPlan,
  failed: SeedResult,
): Promise<SeedResult> {
  let best = failed;
  const stillFails = async (mishaps: readonly Mishap[]): Promise<boolean> => {
    const forMs = Math.min(plan.forMs, 1000 * failed.seconds + 1000);
    const result = await runSeed(setup, { ...plan, forMs, mishaps });
    // A run that fails only in its last part depends on the duration, which the repeating command keeps.
    const isSame =
      result.failure?.code === failed.failure!.code &&
      (forMs === plan.forMs || 1000 * result.seconds <= forMs);
    if (isSame) best = result;
    return isSame;
  };
  if (failed.mishaps.length === 0 || (await stillFails([]))) return best;
  if (failed.mishaps.length === 1 || (await stillFails(failed.mishaps.slice(-1)))) return best;
  for (const { atMs } of failed.mishaps)
    if (best.mishaps.length > 1) await stillFails(best.mishaps.filter((one) => one.atMs !== atMs));
  return best;
}

export interface Frame {
  readonly seconds: number;
  readonly robots: readonly (readonly [
    x: number,
    y: number,
    degrees: number,
    battery: number,
    task: string,
  ])[];
}

const EVERY_MS = 200;
const MAX_FRAMES = (20 * 60_000) / EVERY_MS;

/** Keeps the last minutes of a run for its report. The result adds a last frame, and returns all. */
function recordFrames(floor: Simulation): () => Frame[] {
  const frames: Frame[] = [];
  const record = (): Frame[] => {
    const robots = floor.computers.map(
      ({ rover: { at, heading, pack }, order, state }): Frame['robots'][number] => [
        Number(at[0].toFixed(3)),
        Number(at[1].toFixed(3)),
        Math.round(heading / DEGREE),
        Math.round(pack.percent),
        state ? (pack.isCharging ? 'charge' : order.do) : 'off',
      ],
    );
    if (frames.push({ seconds: floor.seconds, robots }) > MAX_FRAMES) frames.shift();
    return frames;
  };
  floor.onStep.push(() => floor.nowMs % EVERY_MS === 0 && record());
  return record;
}
