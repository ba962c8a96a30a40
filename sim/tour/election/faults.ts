/** Injects one fault at a time into an election, and judges safety and liveness. */
import { LinkCuts } from '../../faults/cuts.ts';
import type { Candidate } from '../baselines/election/candidates.ts';
import { verdictOf } from '../exclusion/faults.ts';
import {
  ELECTION_FAULTS,
  type ElectionFault,
  type ElectionOutcome,
  type Verdict,
} from '../rows.ts';
import type { RunSetup } from '../world.ts';
import { type ElectionRun, startElectionRun } from './election-run.ts';

/** Runs per fault. Loss gets more, because its outcome is the most random. */
const RUNS = 12;
const RUNS_IN_LOSS = 60;
/** The length of a temporary fault, in beats: long enough for all failure detectors to fire. */
const LAST = 20;
/** The beats allowed for agreeing on a leader afterwards. */
const WATCHED = 60;

interface FaultyRun extends ElectionRun {
  readonly leader: number;
  readonly robots: number;
  /** The robot that would succeed the leader without a further fault, and when. */
  readonly heir: () => { readonly robot: number; readonly atMs: number };
}

/** Each function returns once agreement is possible again. */
const ACTS: Readonly<Record<ElectionFault, (run: FaultyRun) => void>> = {
  loss({ reign, schedule, timing, leader }) {
    const { air } = reign.group;
    const { impairments } = air;
    air.impairments = { ...impairments, loss: 0.1 };
    schedule.after(LAST * timing.beatMs, () => {
      air.impairments = impairments;
    });
    reign.crash(leader);
  },
  'winner-crash'({ reign, schedule, leader, heir }) {
    const { robot, atMs } = heir();
    reign.crash(leader);
    // Crash it just before the deciding message arrives.
    schedule.run(atMs - 0.1);
    reign.crash(robot);
  },
  restart({ reign, pass, leader }) {
    reign.crash(leader);
    pass(0.1);
    reign.start(leader);
  },
  'power-cut'({ reign, pass, robots }) {
    for (let robot = 0; robot < robots; robot += 1) reign.crash(robot);
    pass(0.1);
    for (let robot = 0; robot < robots; robot += 1) reign.start(robot);
  },
  freeze({ reign, pass, leader }) {
    reign.freeze(leader);
    pass(LAST);
    reign.thaw(leader);
  },
  partition(run) {
    const { robots, leader } = run;
    part(run, [leader, ...othersOf(run).slice(0, Math.ceil(robots / 2) - 2)]);
  },
  split(run) {
    const others = othersOf(run);
    run.reign.crash(run.leader);
    part(run, others.slice(0, others.length >> 1));
  },
};

/** The robots other than the leader, in random order. */
function othersOf({ random, robots, leader }: FaultyRun): number[] {
  const sortKeys = Array.from({ length: robots }, () => random.uint32());
  return [...sortKeys.keys()]
    .filter((robot) => robot !== leader)
    .sort((a, b) => sortKeys[a]! - sortKeys[b]!);
}

/** Partitions `side` from the rest for a while. */
function part({ reign, pass, robots }: FaultyRun, side: readonly number[]): void {
  const heal = new LinkCuts(reign.group.air, robots + 1).cut(
    (from, to) => side.includes(from) !== side.includes(to),
  );
  pass(LAST);
  heal();
}

export function electionOutcomes(candidate: Candidate, setup: RunSetup): ElectionOutcome[] {
  return (Object.keys(ELECTION_FAULTS) as ElectionFault[]).map((fault) => {
    const count = fault === 'loss' ? RUNS_IN_LOSS : RUNS;
    const runs = Array.from({ length: count }, (_, run) =>
      runWithFault(
        candidate,
        { ...setup, mayLose: fault === 'loss', seed: setup.seed + run },
        fault,
      ),
    );
    return { strike: fault, ...verdictOf(runs) };
  });
}

function runWithFault(candidate: Candidate, setup: RunSetup, fault: ElectionFault): Verdict {
  const electorate = settled(candidate, setup);
  const { reign, schedule, timing } = electorate;
  const { leader } = reign;
  // On some channels no leader is elected even without a fault.
  if (leader === null) return { safe: reign.doubleMs === null, live: false, recoveryMs: null };
  const heir: FaultyRun['heir'] = () => {
    const rehearsal = settled(candidate, setup);
    rehearsal.reign.crash(leader);
    rehearsal.reign.settle(rehearsal.schedule.nowMs + WATCHED * timing.beatMs);
    return rehearsal.reign.lastElected!;
  };
  ACTS[fault]({ ...electorate, leader, robots: setup.robots, heir });
  const healedMs = schedule.nowMs;
  const endMs = healedMs + WATCHED * timing.beatMs;
  reign.settle(endMs);
  const recoveryMs = reign.isAgreed ? schedule.nowMs - healedMs : null;
  schedule.run(endMs);
  return { safe: reign.doubleMs === null, live: reign.isAgreed, recoveryMs };
}

/** A group with a stable leader. The same setup gives the same group. */
function settled(candidate: Candidate, setup: RunSetup): ElectionRun {
  const electorate = startElectionRun(candidate, setup);
  const { reign, schedule, timing, random, pass } = electorate;
  pass(10 + random.between(0, 1));
  // A higher-ranked robot may be taking over just now.
  if (reign.leader === null) reign.settle(schedule.nowMs + WATCHED * timing.beatMs);
  return electorate;
}
