/** Varies the charging rules and the robots' jobs by seed, for the fault `charging-rules`. */
import {
  MINUTES_PER_WEEK,
  POLICY_NAMES,
  type ScheduleDeadline,
  type ScheduleWindow,
  WEEKDAYS,
} from '../../src/roles/charging/index.ts';
import type { Scenario } from '../scenario/scenario.ts';
import type { RobotOverrides } from '../world/fleet.ts';
import type { Jobs } from '../world/jobs.ts';
import { RandomStream } from '../world/random-stream.ts';

const MINUTE_MS = 60_000;

/** Settings that the scenario already has stay as they are. */
export function withMixedRules(scenario: Scenario): Scenario {
  const random = new RandomStream(scenario.seed, 'mixed rules');
  const { charging, robots, anonymous } = scenario;
  const policy = random.pick(POLICY_NAMES);
  const topUpBelow = level(random, charging.requestBelow + 1, charging.chargeTo - 1);
  const topsUp = random.happens(0.85);
  const windows = Array.from({ length: random.below(4) }, () => windowOf(random));
  const schedule = [...windows, ...deadlinesOf(new RandomStream(scenario.seed, 'deadlines'))];
  const fleet = Array.from({ length: anonymous ? 0 : robots }, () => overridesOf(random, scenario))
    .map((own, index) => [`r${index + 1}`, own] as const)
    .filter(([, own]) => Object.keys(own).length > 0);
  return {
    startMinute: random.below(MINUTES_PER_WEEK),
    ...(schedule.length > 0 && { schedule }),
    ...(random.happens(0.5) && { jobs: jobsOf(random) }),
    ...(fleet.length > 0 && { fleet: Object.fromEntries(fleet) }),
    ...scenario,
    charging: { policy, ...(topsUp && { topUpBelow }), ...charging },
  };
}

function overridesOf(random: RandomStream, { pads }: Scenario): RobotOverrides {
  const first = random.below(pads);
  const fitting = [...Array(pads).keys()].filter((pad) => pad === first || random.happens(0.3));
  const requestBelow = level(random, 25, 50);
  const chargeTo = level(random, 70, 100);
  const charging = {
    requestBelow,
    topUpBelow: level(random, requestBelow + 1, chargeTo - 1),
    chargeTo,
    criticalBelow: level(random, 5, 15),
  };
  return {
    ...(random.happens(0.3) && { charging }),
    ...(fitting.length < pads && random.happens(0.5) && { pads: fitting }),
    ...(random.happens(0.4) && { jobs: jobsOf(random) }),
  };
}

function jobsOf(random: RandomStream): Jobs {
  const kind = random.pick(['idle', 'busy', 'both', 'both', 'both'] as const);
  const minutes = (): number => level(random, 2, 60) * MINUTE_MS;
  const reports = random.happens(0.9);
  return {
    jobMs: kind === 'idle' ? 0 : minutes(),
    idleMs: kind === 'busy' ? 0 : minutes(),
    reports,
    ...(random.happens(0.3) && { shift: hoursOf(random) }),
    ...(random.happens(0.3) && { needPercent: level(random, 20, 100) }),
  };
}

function windowOf(random: RandomStream): ScheduleWindow {
  const requestBelow = level(random, 51, 65);
  const days = WEEKDAYS.filter(() => random.happens(0.7));
  return {
    ...hoursOf(random),
    ...(days.length > 0 && random.happens(0.3) && { days }),
    ...(random.happens(0.5) && { requestBelow }),
    ...(random.happens(0.7) && { topUpBelow: level(random, requestBelow + 1, 90) }),
    chargeTo: level(random, 91, 100),
  };
}

/** Every third run has up to eight a day, because most runs last only some hours. */
function deadlinesOf(random: RandomStream): ScheduleDeadline[] {
  const length = random.happens(1 / 3) ? level(random, 1, 8) : 0;
  return Array.from({ length }, () => ({
    by: hoursOf(random).to,
    chargeTo: level(random, 40, 100),
  }));
}

/** The minutes differ, because a window must not end when it starts. */
function hoursOf(random: RandomStream): { from: string; to: string } {
  const hour = (): string => String(random.below(24)).padStart(2, '0');
  return { from: `${hour()}:00`, to: `${hour()}:30` };
}

/** A whole number from `min` to `max`, both included. */
function level(random: RandomStream, min: number, max: number): number {
  return min + random.below(max - min + 1);
}
