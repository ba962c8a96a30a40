/** What becomes of an election when something goes wrong, one thing at a time. */
import { Cuts } from '../../faults/cuts.ts';
import type { Candidate } from '../baselines/election/candidates.ts';
import { verdictOf } from '../exclusion/strike.ts';
import {
  ELECTION_STRIKES,
  type ElectionOutcome,
  type ElectionStrike,
  type Verdict,
} from '../rows.ts';
import type { Place } from '../world.ts';
import { type Electorate, electorateOf } from './electorate.ts';

/** So many groups are struck; more where chance has the last word. */
const RUNS = 12;
const RUNS_IN_LOSS = 60;
/** In beats: how long faults last that pass; everybody has missed everybody else by then. */
const LAST = 20;
/** Then all shall follow one leader, and go on with it. */
const WATCHED = 60;

interface Struck extends Electorate {
  readonly leader: number;
  readonly robots: number;
  /** Who will follow when nothing else happens, and when it will know. */
  readonly heir: () => { readonly robot: number; readonly atMs: number };
}

/** Each is over when all could follow one leader again. */
const ACTS: Readonly<Record<ElectionStrike, (struck: Struck) => void>> = {
  loss({ reign, schedule, timing, leader }) {
    const { air } = reign.group;
    const { weather } = air;
    air.weather = { ...weather, loss: 0.1 };
    schedule.after(LAST * timing.beatMs, () => {
      air.weather = weather;
    });
    reign.crash(leader);
  },
  'winner-crash'({ reign, schedule, leader, heir }) {
    const { robot, atMs } = heir();
    reign.crash(leader);
    // Its last vote, answer or number is on the way to it.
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
  partition(struck) {
    const { robots, leader } = struck;
    part(struck, [leader, ...othersOf(struck).slice(0, Math.ceil(robots / 2) - 2)]);
  },
  split(struck) {
    const others = othersOf(struck);
    struck.reign.crash(struck.leader);
    part(struck, others.slice(0, others.length >> 1));
  },
};

/** In any order. */
function othersOf({ chance, robots, leader }: Struck): number[] {
  const places = Array.from({ length: robots }, () => chance.uint32());
  return [...places.keys()]
    .filter((robot) => robot !== leader)
    .sort((a, b) => places[a]! - places[b]!);
}

/** One side does not hear the other for a while. */
function part({ reign, pass, robots }: Struck, side: readonly number[]): void {
  const mend = new Cuts(reign.group.air, robots + 1).cut(
    (from, to) => side.includes(from) !== side.includes(to),
  );
  pass(LAST);
  mend();
}

export function electionOutcomes(candidate: Candidate, place: Place): ElectionOutcome[] {
  return (Object.keys(ELECTION_STRIKES) as ElectionStrike[]).map((strike) => {
    const count = strike === 'loss' ? RUNS_IN_LOSS : RUNS;
    const runs = Array.from({ length: count }, (_, run) =>
      strikeOnce(
        candidate,
        { ...place, mayLose: strike === 'loss', seed: place.seed + run },
        strike,
      ),
    );
    return { strike, ...verdictOf(runs) };
  });
}

function strikeOnce(candidate: Candidate, place: Place, strike: ElectionStrike): Verdict {
  const electorate = settled(candidate, place);
  const { reign, schedule, timing } = electorate;
  const { leader } = reign;
  // On some channels nobody is elected though nothing goes wrong.
  if (leader === null) return { safe: reign.doubleMs === null, live: false, recoveryMs: null };
  const heir: Struck['heir'] = () => {
    const rehearsal = settled(candidate, place);
    rehearsal.reign.crash(leader);
    rehearsal.reign.settle(rehearsal.schedule.nowMs + WATCHED * timing.beatMs);
    return rehearsal.reign.crowned!;
  };
  ACTS[strike]({ ...electorate, leader, robots: place.robots, heir });
  const mendedMs = schedule.nowMs;
  const endMs = mendedMs + WATCHED * timing.beatMs;
  reign.settle(endMs);
  const recoveryMs = reign.isAgreed ? schedule.nowMs - mendedMs : null;
  schedule.run(endMs);
  return { safe: reign.doubleMs === null, live: reign.isAgreed, recoveryMs };
}

/** A group that has had time to get used to its leader; the same place gives the same one. */
function settled(candidate: Candidate, place: Place): Electorate {
  const electorate = electorateOf(candidate, place);
  const { reign, schedule, timing, chance, pass } = electorate;
  pass(10 + chance.between(0, 1));
  // A stronger one may just be taking the lead.
  if (reign.leader === null) reign.settle(schedule.nowMs + WATCHED * timing.beatMs);
  return electorate;
}
