/**
 * Deadlock over a corridor and the pad behind it. One robot holds the corridor and waits for the
 * pad, and another holds the pad and waits for the corridor. Soon all robots wait for these two.
 *
 * Acquiring resources in a global order prevents this, because the holder of the last one waits for
 * nothing. So does acquiring them all at once.
 */

import { median } from '../../../src/common/median.ts';
import { columns } from '../../report/columns.ts';
import { quantile } from '../../report/statistics.ts';
import { RandomStream } from '../../world/random-stream.ts';
import { Schedule } from '../../world/schedule.ts';
import { timeText } from '../text.ts';
import { SEED } from './world.ts';

type Resource = 'corridor' | 'pad';

/** A job's sequence of requests, each for one or more resources. */
type Plan = readonly (readonly Resource[])[];

/** How robots acquire the resources when a job needs both. */
export const RULES = {
  'any order': (random: RandomStream): Plan =>
    random.happens(0.5) ? [['corridor'], ['pad']] : [['pad'], ['corridor']],
  'fixed order': (): Plan => [['corridor'], ['pad']],
  'both together': (): Plan => [['corridor', 'pad']],
} as const;

export type Rule = keyof typeof RULES;

/** A job that was begun. */
interface Job {
  readonly needs: readonly Resource[];
  readonly askedMs: number;
  /** The robot held all its resources from this time until `endMs`. */
  readonly beganMs: number;
  readonly endMs: number;
}

interface Day {
  /** When all robots were deadlocked; null if that never happened. */
  readonly stuckAtMs: number | null;
  readonly jobs: readonly Job[];
}

interface Request {
  readonly things: readonly Resource[];
  readonly grant: () => void;
}

const MINUTE_MS = 60_000;
const DAY_MS = 24 * 60 * MINUTE_MS;
const ROBOTS = 5;
/** The time between getting one resource and requesting the next. */
const STEP_MS = 0.1 * MINUTE_MS;

/** Simulates a day of jobs. A third need the corridor, a third the pad, and a third both. */
export function dayOf(rule: Rule, seed: number): Day {
  const schedule = new Schedule();
  const random = new RandomStream(seed, 'jobs');
  const free = new Set<Resource>(['corridor', 'pad']);
  /** The oldest first. */
  let waiting: readonly Request[] = [];
  let stuckAtMs: number | null = null;
  const jobs: Job[] = [];

  /** Grants each request whose resources are all free, oldest first. */
  const serve = (): void => {
    for (const request of waiting) {
      if (!request.things.every((thing) => free.has(thing))) continue;
      for (const thing of request.things) free.delete(thing);
      waiting = waiting.filter((other) => other !== request);
      schedule.after(0, request.grant);
    }
    if (waiting.length === ROBOTS) stuckAtMs ??= schedule.nowMs;
  };

  const work = (): void => {
    const plan = random.pick<Plan>([[['corridor']], [['pad']], RULES[rule](random)]);
    const needs = plan.flat();
    const askedMs = schedule.nowMs;
    const ask = (step: number): void => {
      const grant = (): void => {
        if (step + 1 < plan.length) schedule.after(STEP_MS, () => ask(step + 1));
        else {
          const beganMs = schedule.nowMs;
          const endMs = beganMs + random.between(1, 5) * MINUTE_MS;
          jobs.push({ needs, askedMs, beganMs, endMs });
          schedule.at(endMs, finish);
        }
      };
      waiting = [...waiting, { things: plan[step]!, grant }];
      serve();
    };
    const finish = (): void => {
      for (const thing of needs) free.add(thing);
      serve();
      schedule.after(random.between(1, 15) * MINUTE_MS, work);
    };
    ask(0);
  };

  for (let robot = 0; robot < ROBOTS; robot += 1)
    schedule.after(random.between(0, 10) * MINUTE_MS, work);
  schedule.run(DAY_MS);
  return { stuckAtMs, jobs };
}

const DAYS = 100;

export function deadlock(): string {
  const rows = (Object.keys(RULES) as Rule[]).map((rule) => {
    const days = Array.from({ length: DAYS }, (_, day) => dayOf(rule, SEED + day));
    const stuckMs = days.flatMap(({ stuckAtMs }) => stuckAtMs ?? []);
    const waits = days.flatMap(({ jobs }) =>
      jobs.map(({ askedMs, beganMs }) => (beganMs - askedMs) / MINUTE_MS),
    );
    return [
      ...[rule, stuckMs.length, timeText(median(stuckMs)), waits.length / DAYS],
      ...[0.5, 0.99].map((share) => quantile(waits, share)),
    ];
  });
  const head = [
    'acquisition',
    'deadlocks',
    'median time to deadlock',
    'jobs/day',
    'wait p50',
    'p99',
  ];
  return `${ROBOTS} robots share a corridor and a pad for ${DAYS} simulated days. Waits are in minutes.\n\n${columns(head, rows)}`;
}
