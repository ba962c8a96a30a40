/** Injects one fault at a time while a robot is on the pad, and judges safety and liveness. */
import type { Impairments } from '../../air/impairments.ts';
import { LinkCuts } from '../../faults/cuts.ts';
import { quantile } from '../../report/statistics.ts';
import { RandomStream } from '../../world/random-stream.ts';
import type { Contender } from '../baselines/exclusion/contenders.ts';
import { timingAt } from '../profiles.ts';
import { INJECTED_FAULTS, type InjectedFault, type Outcome, type Verdict } from '../rows.ts';
import { frameMsAt, type RunSetup, stageOf } from '../world.ts';
import type { ExclusionRun } from './exclusion-run.ts';

/** A small group is enough to expose a weakness, and is quick to run many times. */
export const FAULT_GROUP_SIZE = 7;

/** Runs per fault, each with a different timing. */
const RUNS = 20;
/** A robot's time on the pad, and then off it. This and the next times are in Roost's leases. */
const STAY = 0.2;
/** A restart happens while the same robot is still on the pad. */
const RESTART = 0.02;
/** Other temporary faults outlast a lease. */
const LAST = 2;
/** The time allowed afterwards for every robot to get onto the pad. */
const WATCHED = 30;

/** These faults last for the whole run. */
const IMPAIRMENTS: Partial<Record<InjectedFault, (frameMs: number) => Partial<Impairments>>> = {
  loss: () => ({ loss: 0.1 }),
  delay: (frameMs) => ({ late: 0.3, lateMs: 10 * frameMs }),
};

export function outcomesOf(contender: Contender, setup: RunSetup): Outcome[] {
  return (Object.keys(INJECTED_FAULTS) as InjectedFault[]).map((fault) => {
    const runs = Array.from({ length: RUNS }, (_, run) =>
      runWithFault(contender, { ...setup, seed: setup.seed + run }, fault),
    );
    return { strike: fault, ...verdictOf(runs) };
  });
}

/** Combines the runs' verdicts. One failed run fails them all. */
export function verdictOf(runs: readonly Verdict[]): Verdict {
  const times = runs.flatMap(({ recoveryMs }) => recoveryMs ?? []);
  return {
    safe: runs.every(({ safe }) => safe),
    live: runs.every(({ live }) => live),
    recoveryMs: times.length < runs.length ? null : quantile(times, 0.5),
  };
}

function runWithFault(contender: Contender, setup: RunSetup, fault: InjectedFault): Verdict {
  const frameMs = frameMsAt(setup.profile);
  const { leaseMs } = timingAt(setup.profile, setup.robots);
  const impairments = IMPAIRMENTS[fault]?.(frameMs);
  const stage = stageOf(
    contender,
    { ...setup, impairments, mayLose: fault !== 'delay' },
    { wants: 'all', stayMs: STAY * leaseMs, pauseMs: STAY * leaseMs },
  );
  const { contest, world } = stage;
  const { schedule, robots } = world;
  const random = new RandomStream(setup.seed, 'strike');
  stage.until(2 * robots + random.below(robots), 100 * leaseMs);
  schedule.run(schedule.nowMs + 100 * leaseMs, () =>
    contest.inside.some((robot) => robot !== contest.group.coordinator),
  );
  // Inject the fault mid-stay, once the admission has been acknowledged.
  schedule.run(schedule.nowMs + random.between(0.2, 0.8) * STAY * leaseMs);
  const injectedAtMs = schedule.nowMs;
  const holder = contest.inside[0] ?? null;
  const first = contest.entries.length;
  const heal = injectFault(contest, robots, fault, random);
  if (heal) {
    schedule.run(injectedAtMs + (fault.endsWith('restart') ? RESTART : LAST) * leaseMs);
    heal();
  }
  const entriesAtHeal = contest.entries.length;
  const served = (): boolean => {
    const entered = new Set(contest.entries.slice(entriesAtHeal).map(({ robot }) => robot));
    return Array.from({ length: robots }, (_, robot) => robot).every(
      (robot) => entered.has(robot) || contest.isDown(robot),
    );
  };
  schedule.run(schedule.nowMs + WATCHED * leaseMs, served);
  const next = contest.entries.slice(first).find(({ robot }) => robot !== holder);
  return {
    safe: contest.overlapMs === null,
    live: served(),
    recoveryMs: next ? next.enteredMs - injectedAtMs : null,
  };
}

/** Injects the fault. Returns a function that ends it, or null if it is permanent. */
function injectFault(
  contest: ExclusionRun,
  robots: number,
  fault: InjectedFault,
  random: RandomStream,
): (() => void) | null {
  const { group } = contest;
  const holder = contest.inside[0] ?? 0;
  const coordinator = group.coordinator ?? random.pick(contest.waiting);
  switch (fault) {
    case 'loss':
    case 'delay':
      return null;
    case 'freeze':
      group.freeze(holder);
      return () => group.thaw(holder);
    case 'crash':
      contest.crash(holder);
      group.reportMoved?.(holder);
      return null;
    case 'restart':
      contest.crash(holder);
      return () => contest.restart(holder);
    case 'coordinator-crash':
      contest.crash(coordinator);
      return null;
    case 'coordinator-restart':
      contest.crash(coordinator);
      return () => contest.restart(coordinator);
    case 'partition': {
      const all = Array.from({ length: robots + 1 }, (_, station) => station);
      const side = new Set([holder, ...all.filter(() => random.happens(0.4))]);
      return new LinkCuts(group.air, robots + 1).cut((from, to) => side.has(from) !== side.has(to));
    }
  }
}
