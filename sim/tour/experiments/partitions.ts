/**
 * The partition experiment. Neither half of a split swarm can tell whether the other is dead. If
 * both continued, two robots would be on the pad.
 *
 * So at most one half may continue: the majority, because it is unique. It must also recover what
 * the other half holds, which is the token or the pad's admission.
 */

import { median } from '../../../src/common/median.ts';
import type { Crypto } from '../../../src/wire/crypto.ts';
import { LinkCuts } from '../../faults/cuts.ts';
import { type Cell, columns } from '../../report/columns.ts';
import { RandomStream } from '../../world/random-stream.ts';
import { type Contender, contenders, roost, textbook } from '../baselines/exclusion/contenders.ts';
import type { ExclusionAlgorithm } from '../baselines/exclusion/exclusion.ts';
import { ExclusionRun } from '../exclusion/exclusion-run.ts';
import { timeText } from '../text.ts';
import { SEED, worldOf } from './world.ts';

export type Half = 'majority' | 'minority';

interface Outcome {
  /** Visits to the pad during the partition, by the robot's half. */
  readonly visits: Readonly<Record<Half, number>>;
  /** Whether two robots were never on the pad at once. */
  readonly safe: boolean;
  /** The time from healing until every robot has been on the pad; null if longer than the cut. */
  readonly allServedMs: number | null;
}

const ROBOTS = 5;
const MAJORITY = 3;
const STAY_MS = 1000;
const CUT_MS = 20_000;

/** Runs under full load, with a partition that starts during a visit and later heals. */
export function cutInTwo(
  contender: Contender,
  seed: number,
  padIn: Half,
  occupantIn: Half = padIn,
): Outcome {
  const world = worldOf(ROBOTS, seed);
  const { schedule } = world;
  const contest = new ExclusionRun(contender, world, {
    wants: 'all',
    stayMs: STAY_MS,
    pauseMs: STAY_MS,
  });
  const halfOf = (station: number): Half => {
    if (station === ROBOTS) return padIn;
    return station < MAJORITY ? 'majority' : 'minority';
  };
  const random = new RandomStream(seed, 'cut');
  schedule.run(10_000 + random.between(0, ROBOTS * STAY_MS));
  const before = contest.entries.length;
  const hasEntered = (): boolean =>
    contest.entries.length > before && halfOf(contest.entries.at(-1)!.robot) === occupantIn;
  schedule.run(schedule.nowMs + CUT_MS, hasEntered);
  schedule.run(schedule.nowMs + random.between(0.2, 0.8) * STAY_MS);
  const cutAtMs = schedule.nowMs;
  const heal = new LinkCuts(contest.group.air, ROBOTS + 1).cut(
    (from, to) => halfOf(from) !== halfOf(to),
  );
  schedule.run(cutAtMs + CUT_MS);
  heal();
  const healedAtMs = schedule.nowMs;
  schedule.run(healedAtMs + CUT_MS);

  const visits = { majority: 0, minority: 0 };
  const served = new Map<number, number>();
  for (const { robot, enteredMs } of contest.entries)
    if (enteredMs > healedAtMs) served.set(robot, served.get(robot) ?? enteredMs - healedAtMs);
    else if (enteredMs > cutAtMs) visits[halfOf(robot)] += 1;
  const allServedMs = served.size === ROBOTS ? Math.max(...served.values()) : null;
  return { visits, safe: contest.overlapMs === null, allServedMs };
}

export function baselines(crypto: Crypto): readonly Contender[] {
  const names = ['centralised', 'Suzuki-Kasami', 'Roost'];
  const split = textbook(twoCoordinators);
  const both: Contender = {
    ...split,
    // On a reliable link, its heartbeats would block on unreachable robots.
    make: (world, listener) => split.make({ ...world, acknowledged: false }, listener),
  };
  const guarded = { ...roost(crypto, { guard: 'robots' }), name: 'Roost, pad without controller' };
  return [both, ...contenders(crypto).filter((baseline) => names.includes(baseline.name)), guarded];
}

const CUTS = 3;
const HALVES: readonly Half[] = ['majority', 'minority'];

export function partitions(crypto: Crypto): string {
  const rows = baselines(crypto).flatMap((baseline) => {
    const [majority, minority] = HALVES.map((padIn) => summaryOf(baseline, padIn));
    if (`${majority}` === `${minority}`) return [[baseline.name, 'either', ...majority!]];
    return [
      [baseline.name, 'majority', ...majority!],
      [baseline.name, 'minority', ...minority!],
    ];
  });
  const head = ['algorithm', 'pad side', ...HALVES, 'safe', 'recovery time'];
  const halves = `${MAJORITY} and ${ROBOTS - MAJORITY} robots`;
  return `Entries on each side during a ${timeText(CUT_MS)} partition into groups of ${halves}, with the pad and its occupant on one side:\n\n${columns(head, rows)}`;
}

/** Summarizes several partitions: the median of visits, and the worst case of the rest. */
function summaryOf(baseline: Contender, padIn: Half): Cell[] {
  const outcomes = Array.from({ length: CUTS }, (_, cut) => cutInTwo(baseline, SEED + cut, padIn));
  const servedMs = outcomes.flatMap(({ allServedMs }) => allServedMs ?? []);
  return [
    ...HALVES.map((half) => median(outcomes.map(({ visits }) => visits[half]))),
    outcomes.every(({ safe }) => safe) ? 'yes' : 'no',
    servedMs.length < CUTS ? 'stuck' : timeText(Math.max(...servedMs)),
  ];
}

type Message = readonly [kind: 'beat' | 'request' | 'grant' | 'release'];

const BEAT_MS = 50;
/** A robot is presumed dead after this many missed heartbeats. */
const MISSES = 3;

/**
 * The obvious but unsafe way to survive a partition: silent robots are presumed dead, and the
 * highest remaining robot admits the others. Each half then has its own coordinator.
 */
const twoCoordinators: ExclusionAlgorithm<Message> = {
  name: 'highest reachable robot',
  source:
    'Garcia-Molina, Elections in a distributed computing system, 1982: the Bully algorithm, which treats an unresponsive process as crashed',
  kinds: ['beat', 'request', 'grant', 'release'],

  start({ self, others, send, after }, enter) {
    /** By robot: beats since it was heard last. */
    const silence = new Map(others.map((other) => [other, 0]));
    const isHeard = (robot: number): boolean => (silence.get(robot) ?? 0) < MISSES;
    let isWaiting = false;
    /** The robot that admitted this one. */
    let coordinator = self;
    /** The requests to this robot as coordinator. The first robot is on the pad. */
    let queue: readonly number[] = [];

    const setQueue = (next: readonly number[]): void => {
      const first = queue[0];
      queue = next;
      if (next[0] !== undefined && next[0] !== first) send(next[0], ['grant']);
    };
    const beat = (): void => {
      for (const [other, beats] of silence) silence.set(other, beats + 1);
      setQueue(queue.filter(isHeard));
      send(others, ['beat']);
      if (isWaiting) send(Math.max(self, ...others.filter(isHeard)), ['request']);
      after(BEAT_MS, beat);
    };
    after(0, beat);

    return {
      request() {
        isWaiting = true;
      },
      release: () => send(coordinator, ['release']),
      receive(from, [kind]) {
        if (from !== self) silence.set(from, 0);
        if (kind === 'request' && !queue.includes(from)) setQueue([...queue, from]);
        if (kind === 'release') setQueue(queue.filter((robot) => robot !== from));
        if (kind !== 'grant') return;
        if (isWaiting) {
          isWaiting = false;
          coordinator = from;
          enter();
        } else send(from, ['release']);
      },
    };
  },
};
