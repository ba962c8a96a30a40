/** Applies the options of robot-options.ts to a scenario, and states what they assume. */

import type { Scenario } from '../../../sim/index.ts';
import { batteryText, bodiesOf } from '../../../sim/plan/index.ts';
import { formatExactDuration, formatRoughDuration } from '../../../sim/scenario/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { quoted } from '../../terminal/shell.ts';
import { batteryOf } from '../plan/battery.ts';
import { DUTY_DEFAULTS } from '../plan/duty-defaults.ts';
import type { RobotFlags } from './robot-options.ts';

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
  const { workMs, chargeMs, ...battery } = kind ?? {};
  const { work = workMs, charge = chargeMs, drive, start } = flags;
  const given = bodiesOf({
    ...scenario.charging,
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
  throw new ExitError(
    `--${shift ? 'shift' : 'idle'} requires --job; add a job duration, for example --job 20min`,
    EXIT.usage,
  );
}

/** `scenario` must come from `withRobots`. */
export function robotAssumptions(
  { bodies, battery, rescueMs, charging, jobs, schedule, faults }: Scenario,
  flags: RobotFlags,
): string[] {
  const { workMs, chargeMs, driveMs, restShare, differ } = bodies!;
  const fullMs = (ms: number): string =>
    formatRoughDuration((100 * ms) / (charging.chargeTo - charging.requestBelow));
  const start = flags.start ? `at ${flags.start.typed}` : 'on Monday at 00:00';
  return [
    `${differ === 0 ? 'every' : 'an average'} robot works for ${fullMs(workMs)} on a full battery (--work), ` +
      `charges from empty to full in ${fullMs(chargeMs)}${battery?.recording ? ' plus any taper' : ''} (--charge) and takes ${formatRoughDuration(driveMs)} to reach a pad (--drive)`,
    faults.includes('batteries')
      ? 'each robot has a random battery, gauge and charger (--faults batteries)'
      : batteryText({ emptyAt: charging.emptyAt, ...battery }, restShare),
    `batteries start at random levels, and an empty one is replaced after ${rescueMs ? formatRoughDuration(rescueMs) : '30 min'}`,
    jobs
      ? `on average, jobs take ${formatRoughDuration(jobs.jobMs)} (--job) with ${formatRoughDuration(jobs.idleMs)} between them (--idle)` +
        `${jobs.shift ? `, from ${jobs.shift.from} to ${jobs.shift.to} (--shift)` : ''}, ` +
        `and robots ${jobs.reports ? 'report' : 'do not report'} whether they are idle or busy`
      : 'robots always have work and do not report whether they are idle or busy (--job, --idle)',
    ...(flags.start || schedule?.length || jobs?.shift
      ? [`the run starts ${start} (--start)`]
      : []),
  ];
}
