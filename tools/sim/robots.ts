/** Applies the options that describe robots to a scenario, and states what they assume. */

import { quoted } from '../../firmware/index.ts';
import type { Battery, Scenario } from '../../sim/index.ts';
import { batteryText, bodiesOf } from '../../sim/plan/index.ts';
import { formatExactDuration } from '../../sim/scenario/index.ts';
import { formatDuration } from '../../src/common/format.ts';
import { allRobots } from '../../src/protocol/index.ts';
import { usageError } from '../cli/errors.ts';
import { batteryOf } from '../plan/battery.ts';
import { DUTY_DEFAULTS, timesOf } from '../plan/duty-defaults.ts';
import type { RobotFlags } from './scenario-options.ts';

const DEFAULT_IDLE_MS = 60_000;
const DURATIONS = ['work', 'charge', 'drive', 'job', 'idle'] as const;

/** The robot options that were given, as they are typed. */
export function robotOptionsOf(flags: RobotFlags): string[] {
  const { battery, shift, start } = flags;
  return [
    ...DURATIONS.flatMap((name) => {
      const ms = flags[name];
      return ms === undefined ? [] : [`--${name} ${formatExactDuration(ms)}`];
    }),
    ...(battery === undefined ? [] : [`--battery ${quoted(battery)}`]),
    ...(shift ? [`--shift ${shift.from}-${shift.to}`] : []),
    ...(start ? [`--start ${quoted(start.typed)}`] : []),
  ];
}

/** Options override the scenario's own bodies and jobs. Throws an ExitError (2). */
export function withRobots(scenario: Scenario, flags: RobotFlags): Scenario {
  const kind =
    flags.battery === undefined
      ? scenario.battery
      : { ...scenario.battery, ...batteryOf(flags.battery) };
  return withBodies(scenario, kind, flags);
}

/** Like `withRobots`, for a zone of a swarm file. `batteries` are by the robots' position. */
export function withBatteries(
  scenario: Scenario,
  batteries: readonly (Battery | undefined)[],
  flags: RobotFlags,
): Scenario {
  if (new Set(batteries).size === 1) return withBodies(scenario, batteries[0], flags);
  const timed = batteries.map((battery) => ({ ...battery, ...timesOf(battery, flags) }));
  const fleet = timed.map((battery, position) => {
    const key = `r${position + 1}`;
    return [key, { ...scenario.fleet?.[key], battery }];
  });
  // The checks derive their deadlines from the bodies.
  const longest = {
    workMs: Math.max(...timed.map(({ workMs }) => workMs)),
    chargeMs: Math.max(...timed.map(({ chargeMs }) => chargeMs)),
  };
  return withBodies({ ...scenario, fleet: Object.fromEntries(fleet) }, longest, flags);
}

function withBodies(scenario: Scenario, kind: Battery | undefined, flags: RobotFlags): Scenario {
  const { workMs, chargeMs, ...battery } = kind ?? {};
  const { work = workMs, charge = chargeMs, drive, start } = flags;
  const given = bodiesOf({
    requestBelow: scenario.charging.requestBelow,
    chargeTo: scenario.charging.chargeTo,
    batteryMs: work ?? DUTY_DEFAULTS.batteryMs,
    chargeMs: charge ?? DUTY_DEFAULTS.chargeMs,
    wayMs: drive ?? DUTY_DEFAULTS.wayMs,
  });
  const jobs = jobsOf(scenario, flags);
  return {
    ...scenario,
    bodies: {
      ...(scenario.bodies ?? given),
      ...(work !== undefined && { workMs: given.workMs }),
      ...(charge !== undefined && { chargeMs: given.chargeMs }),
      ...(drive !== undefined && { driveMs: given.driveMs }),
    },
    ...(kind && { battery }),
    ...(jobs && { jobs }),
    ...(start && { startMinute: start.minuteOfWeek }),
  };
}

function jobsOf({ jobs }: Scenario, { job, idle, shift }: RobotFlags): Scenario['jobs'] {
  const jobMs = job ?? jobs?.jobMs;
  if (jobMs !== undefined)
    return {
      reports: true,
      ...jobs,
      jobMs,
      idleMs: idle ?? jobs?.idleMs ?? DEFAULT_IDLE_MS,
      ...(shift && { shift }),
    };
  if (idle === undefined && shift === undefined) return undefined;
  throw usageError(
    `--${shift ? 'shift' : 'idle'} requires --job; add a job duration, for example --job 20min`,
  );
}

/** Robots with the same battery share their lines. */
function batteryAssumptions(scenario: Scenario): string[] {
  const { bodies, charging, faults, fleet, roster, robots } = scenario;
  const { workMs, chargeMs, driveMs, restShare, differ } = bodies!;
  const fullMs = (ms: number): number => (100 * ms) / (charging.chargeTo - charging.requestBelow);
  const described = Array.from({ length: robots }, (_, position) => {
    const key = `r${position + 1}`;
    const { emptyAt = charging.emptyAt } = fleet?.[key]?.charging ?? {};
    const battery = { emptyAt, ...scenario.battery, ...fleet?.[key]?.battery };
    return {
      id: roster ? allRobots(roster)[position]!.id : key,
      times:
        `works for ${formatDuration(battery.workMs ?? fullMs(workMs))} on a full battery (--work), ` +
        `charges from empty to full in ${formatDuration(battery.chargeMs ?? fullMs(chargeMs))}${battery.recording ? ' plus any taper' : ''} (--charge) and takes ${formatDuration(driveMs)} to reach a pad (--drive)`,
      kind: faults.includes('batteries')
        ? 'each robot has a random battery, gauge and charger (--faults batteries)'
        : batteryText(battery, restShare),
    };
  });
  const groups = [...Map.groupBy(described, ({ times, kind }) => times + kind).values()];
  return groups.flatMap((alike) => {
    const { times, kind } = alike[0]!;
    if (groups.length === 1)
      return [`${differ === 0 ? 'every' : 'an average'} robot ${times}`, kind];
    const ids = alike.map(({ id }) => id).join(', ');
    return [`${alike.length > 1 ? 'each of ' : ''}${ids} ${times}`, `for ${ids}, ${kind}`];
  });
}

/** `scenario` must come from `withRobots` or `withBatteries`. */
export function robotAssumptions(scenario: Scenario, flags: RobotFlags): string[] {
  const { rescueMs, jobs, schedule } = scenario;
  const start = flags.start ? `at ${flags.start.typed}` : 'on Monday at 00:00';
  return [
    ...batteryAssumptions(scenario),
    `batteries start at random levels, and an empty one is replaced after ${rescueMs ? formatDuration(rescueMs) : '30 min'}`,
    jobs
      ? `on average, jobs take ${formatDuration(jobs.jobMs)} (--job) with ${formatDuration(jobs.idleMs)} between them (--idle)` +
        `${jobs.shift ? `, from ${jobs.shift.from} to ${jobs.shift.to} (--shift)` : ''}, ` +
        `and robots ${jobs.reports ? 'report' : 'do not report'} whether they are idle or busy`
      : 'robots always have work and do not report whether they are idle or busy (--job, --idle)',
    ...(flags.start || schedule?.length || jobs?.shift
      ? [`the run starts ${start} (--start)`]
      : []),
  ];
}
