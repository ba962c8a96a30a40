/** Measures an algorithm's cost and latency without faults. */
import { sum } from '../../../src/common/sum.ts';
import { type Traffic, trafficSince } from '../../air/traffic.ts';
import { fairness, quantile } from '../../report/statistics.ts';
import type { Contender } from '../baselines/exclusion/contenders.ts';
import type { ExclusionRow } from '../rows.ts';
import { type ExclusionStage, frameMsAt, type RunSetup, stageOf } from '../world.ts';
import type { Admission } from './exclusion-run.ts';

/** Warm-up entries per robot, so that elections and joining are over before counting starts. */
const ROUNDS = 3;
/** Then whole rounds are counted, at least three, until there are this many entries. */
const ENTRIES = 200;
/** The number of entries measured without contention. */
const ALONE = 60;
/** A measurement stops after this many frame times. */
const TIMEOUT_FRAMES = 30_000;
const MINUTE_MS = 60_000;

type Busy = Record<keyof typeof NOTHING, number | null>;
type Alone = Pick<ExclusionRow, 'aloneFramesPerEntry' | 'clientDelayMs'>;

/** Full load: robots leave immediately, and request again as soon as the others could know. */
export function measureBusy(contender: Contender, setup: RunSetup): Busy {
  const pauseMs = frameMsAt(setup.profile);
  const stage = stageOf(contender, setup, { wants: 'all', stayMs: 0, pauseMs });
  const { entries, traffic, airMs, spanMs } = counted(stage, setup, {
    before: ROUNDS * setup.robots,
    entries: Math.max(ROUNDS, Math.ceil(ENTRIES / setup.robots)) * setup.robots,
  });
  const count = entries.length;
  if (count === 0) return NOTHING;
  const waits = entries.map(({ wantedMs, enteredMs }) => enteredMs - wantedMs);
  const handOvers = entries.flatMap(({ handOverMs }) => handOverMs ?? []);
  const entriesOf = Array.from(
    { length: setup.robots },
    (_, robot) => entries.filter((entry) => entry.robot === robot).length,
  );
  return {
    framesPerEntry: traffic.frames / count,
    bytesPerEntry: traffic.bytes / count,
    syncDelayMs: handOvers.length === 0 ? null : quantile(handOvers, 0.5),
    waitP50Ms: quantile(waits, 0.5),
    waitP99Ms: quantile(waits, 0.99),
    waitMaxMs: Math.max(...waits),
    fairness: fairness(entriesOf),
    entriesPerMinute: (MINUTE_MS * count) / spanMs,
    channelShare: setup.profile.radio.medium === 'shared' ? airMs / spanMs : null,
  };
}

const NOTHING = {
  framesPerEntry: null,
  bytesPerEntry: null,
  syncDelayMs: null,
  waitP50Ms: null,
  waitP99Ms: null,
  waitMaxMs: null,
  fairness: null,
  entriesPerMinute: null,
  channelShare: null,
} satisfies Partial<ExclusionRow>;

/** No contention: one robot at a time requests the pad. */
export function measureAlone(contender: Contender, setup: RunSetup): Alone {
  const pauseMs = 4 * setup.robots * frameMsAt(setup.profile);
  const stage = stageOf(contender, setup, { wants: 'one', stayMs: 0, pauseMs });
  const { entries, traffic } = counted(stage, setup, { before: setup.robots, entries: ALONE });
  if (entries.length === 0) return { aloneFramesPerEntry: null, clientDelayMs: null };
  const delays = entries.map(({ wantedMs, enteredMs }) => enteredMs - wantedMs);
  return {
    aloneFramesPerEntry: traffic.frames / entries.length,
    clientDelayMs: sum(delays) / delays.length,
  };
}

/** No requests: returns frames per minute. */
export function measureIdle(contender: Contender, setup: RunSetup): number {
  const stage = stageOf(contender, setup, { wants: 'none', stayMs: 0, pauseMs: 0 });
  const { group } = stage.contest;
  const { beatMs } = stage.world.timing;
  const frames = (): number => group.traffic.frames + group.upkeep.frames;
  stage.until(1, 100 * beatMs);
  const before = frames();
  stage.until(1, 100 * beatMs);
  return ((frames() - before) * MINUTE_MS) / (100 * beatMs);
}

interface Counted {
  readonly entries: readonly Admission[];
  /** The frames sent for these entries. */
  readonly traffic: Traffic;
  /** Includes heartbeats and renewals, which also use the channel. */
  readonly airMs: number;
  readonly spanMs: number;
}

/** Skips some warm-up entries, and measures the following ones. */
function counted(
  { contest, world, until }: ExclusionStage,
  { profile }: RunSetup,
  wanted: { readonly before: number; readonly entries: number },
): Counted {
  const { schedule } = world;
  const { group } = contest;
  const airMs = (): number => group.traffic.airMs + group.upkeep.airMs;
  const maxMs = TIMEOUT_FRAMES * frameMsAt(profile);
  until(wanted.before, maxMs);
  const first = contest.entries.length;
  const before = group.traffic;
  const airBeforeMs = airMs();
  const sinceMs = schedule.nowMs;
  until(first + wanted.entries, maxMs);
  return {
    entries: contest.entries.slice(first),
    traffic: trafficSince(group.traffic, before),
    airMs: airMs() - airBeforeMs,
    spanMs: schedule.nowMs - sinceMs,
  };
}
