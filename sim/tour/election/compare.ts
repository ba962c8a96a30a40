/** Measures election algorithms under one profile, for several group sizes. */
import { median } from '../../../src/common/median.ts';
import type { Candidate } from '../baselines/election/candidates.ts';
import type { RingOrder } from '../baselines/election/watch.ts';
import { both, type Comparison, type Formulas } from '../exclusion/compare.ts';
import { FAULT_GROUP_SIZE } from '../exclusion/faults.ts';
import type { Medium } from '../names.ts';
import type { ElectionRow, Theory } from '../rows.ts';
import type { RunSetup } from '../world.ts';
import { type ElectionRun, startElectionRun, TIMEOUT_BEATS, worstOrder } from './election-run.ts';
import { electionOutcomes } from './faults.ts';

export interface ElectionComparison extends Omit<Comparison, 'contenders'> {
  readonly candidates: readonly Candidate[];
}

/** The number of groups measured, each with a different ring order and detection order. */
const GROUPS = 4;

/** Rows by size and then by candidate, omitting unsupported sizes. Deterministic for a seed. */
export function electionRows(comparison: ElectionComparison): ElectionRow[] {
  const { candidates, profile, medium, sizes, seed, onProgress } = comparison;
  const outcomes = candidates.map((candidate) => {
    onProgress?.(candidate.name, FAULT_GROUP_SIZE);
    return electionOutcomes(candidate, { profile, medium, seed, robots: FAULT_GROUP_SIZE });
  });
  return sizes.flatMap((robots) =>
    candidates.flatMap((candidate, index) => {
      if (robots > candidate.maxRobots) return [];
      onProgress?.(candidate.name, robots);
      return {
        algorithm: candidate.name,
        robots,
        medium,
        profile: profile.name,
        ...electionCost(candidate, { profile, medium, seed, robots }),
        theory: electionTheory(candidate.name, robots, medium),
        outcomes: outcomes[index]!,
        struckRobots: FAULT_GROUP_SIZE,
      };
    }),
  );
}

type Cost = Pick<ElectionRow, 'framesPerElection' | 'worstFrames' | 'electionMs' | 'worstMs'>;

/** The cost of an election when only the leader fails. */
export function electionCost(candidate: Candidate, setup: RunSetup): Cost {
  const usual = Array.from({ length: GROUPS }, (_, group) =>
    successions(candidate, { ...setup, seed: setup.seed + group }),
  ).flat();
  // On a shared channel, robots that start at the same instant would only collide.
  const isShared = setup.profile.radio.medium === 'shared';
  const worst = isShared ? [] : successions(candidate, setup, worstOrder(setup.robots));
  const all = [...usual, ...worst];
  if (all.includes(null))
    return { framesPerElection: null, worstFrames: null, electionMs: null, worstMs: null };
  return {
    framesPerElection: median(usual.map((one) => one!.frames)),
    worstFrames: Math.max(...all.map((one) => one!.frames)),
    electionMs: median(usual.map((one) => one!.ms)),
    worstMs: Math.max(...all.map((one) => one!.ms)),
  };
}

interface Succession {
  readonly frames: number;
  readonly ms: number;
}

/** How many leaders crash in one group, each after the previous one has restarted. */
const REIGNS = 5;

/** A failed election is null and ends the list. */
export function successions(
  candidate: Candidate,
  setup: RunSetup,
  order?: RingOrder,
): (Succession | null)[] {
  const electorate = startElectionRun(candidate, setup, order);
  const { reign, random, timing, pass } = electorate;
  const found: (Succession | null)[] = [];
  /** A restarted robot may take the lead again, in Roost only after `stableMs`. */
  const calmBeats = 10 + timing.stableMs / timing.beatMs;
  while (found.length < REIGNS && !found.includes(null)) {
    pass(calmBeats + random.between(0, 1));
    const { leader } = reign;
    found.push(leader === null ? null : succession(electorate, leader));
    if (leader !== null) reign.start(leader);
  }
  return found;
}

function succession({ reign, schedule, timing }: ElectionRun, leader: number): Succession | null {
  const crashedMs = schedule.nowMs;
  const before = reign.group.traffic.frames;
  reign.crash(leader);
  reign.settle(crashedMs + TIMEOUT_BEATS * timing.beatMs);
  if (!reign.isAgreed) return null;
  const ms = schedule.nowMs - crashedMs;
  // Count the frames that are still in flight.
  schedule.run(schedule.nowMs + timing.slotMs);
  return { frames: reign.group.traffic.frames - before, ms };
}

const FORMULAS: Formulas = {
  // Each robot asks all above it, including the dead one, and answers all below. Then the winner
  // announces itself.
  Bully: {
    unicast: (n) => ({ formula: 'N^2 - N - 1', frames: n ** 2 - n - 1 }),
    broadcast: (n) => ({ formula: 'N (N - 1) / 2 + 1', frames: (n * (n - 1)) / 2 + 1 }),
  },
  // In reverse order the ids travel 1, 2 .. N - 1 hops, and the winner's goes around once more.
  'Chang-Roberts': both((n) => ({
    formula: '(N - 1) (N + 2) / 2',
    frames: ((n - 1) * (n + 2)) / 2,
  })),
  'Itai-Rodeh': both(() => ({ formula: 'about N log N, no bound', frames: null })),
  Raft: {
    unicast: (n) => ({ formula: '3 N - 4 unless votes are split', frames: 3 * n - 4 }),
    broadcast: (n) => ({ formula: 'N unless votes are split', frames: n }),
  },
  // Every frame goes to all members, including the pad.
  Roost: {
    unicast: (n) => ({ formula: 'N (N + 1)', frames: n * (n + 1) }),
    broadcast: (n) => ({ formula: 'N + 1', frames: n + 1 }),
  },
};

/**
 * The theoretical worst-case cost of an election among N robots after the highest has crashed,
 * without loss: messages with unicast, frames with broadcast.
 */
export function electionTheory(algorithm: string, robots: number, medium: Medium): Theory {
  return FORMULAS[algorithm]![medium](robots);
}
