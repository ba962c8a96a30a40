/**
 * The options that define a scenario or override a scenario file. plan.ts builds the scenario from
 * them, and is separate because it loads much that other commands do not need.
 */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { suggestion } from '../../firmware/config/choices.ts';
import {
  FAULT_NAMES,
  type FaultName,
  faultsOf,
  LIMITS,
  type RadioName,
  type Scenario,
} from '../../sim/index.ts';
import { durationAmbiguity, parseDuration } from '../../src/common/duration.ts';
import { GUARD_NAMES } from '../../src/protocol/index.ts';
import { TIMING_PROFILES, type TimingProfile } from '../../src/radio/timing.ts';
import { MINUTES_PER_DAY, minuteOfDay, WEEKDAYS } from '../../src/roles/charging/index.ts';
import { collect, duration, positiveNumber, wholeNumber } from '../cli/arguments.ts';
import { BATTERY_HELP } from '../plan/duty-defaults.ts';

/** An inclusive range of seeds. */
export interface SeedRange {
  readonly from: number;
  readonly to: number;
}

/** The options as commander passes them. Options that were not given are missing. */
export interface ScenarioFlags extends RobotFlags {
  readonly config?: string;
  readonly set?: readonly string[];
  readonly seed?: number;
  readonly seeds?: SeedRange;
  readonly robots?: number;
  readonly pads?: number;
  readonly corridors?: number;
  readonly guard?: Scenario['guard'];
  readonly anonymous?: boolean;
  readonly radio?: RadioName;
  /** Milliseconds. */
  readonly stallEvery?: number;
  /** Milliseconds: one length, or the shortest and the longest. */
  readonly stallFor?: readonly number[];
  readonly copiesPerSecond?: number;
  /** False with `--no-stalls`, otherwise true. */
  readonly stalls?: boolean;
  readonly timing?: TimingProfile;
  /** Milliseconds. */
  readonly dockedLease?: number;
  readonly zones?: number;
  /** Milliseconds. */
  readonly for?: number;
  readonly speed?: number;
  readonly faults?: readonly FaultName[];
}

/** Adds the options that produce `ScenarioFlags`. */
export function addScenarioOptions(command: Command): Command {
  command
    .option('-c, --config <file>', 'simulate the swarm in this swarm file')
    .option('--set <path=value>', 'override a setting (repeatable)', collect);
  return addRobotOptions(command)
    .option(
      '--seed <number>',
      'random seed; the same seed reproduces the same run',
      wholeNumber(0, LIMITS.seed),
    )
    .addOption(
      new Option('--seeds <range>', 'run once for each seed in this range, for example 1..100')
        .argParser(seedRange)
        .conflicts('seed'),
    )
    .option('--robots <number>', 'number of robots per zone', wholeNumber(1, LIMITS.robots))
    .option('--pads <number>', 'number of charging pads per zone', wholeNumber(1, LIMITS.pads))
    .option(
      '--corridors <number>',
      'number of corridors that lead to the pads, each wide enough for one robot',
      wholeNumber(0, LIMITS.corridors),
    )
    .addOption(
      new Option(
        '--guard <guard>',
        'what admits robots to a pad: its controller, a majority of the robots, or the hub with the robots',
      ).choices(GUARD_NAMES),
    )
    .option('--anonymous', 'simulate identical robots, which have no preassigned IDs')
    .addOption(
      new Option('--radio <name>', 'radio or network to simulate').choices(TIMING_PROFILES),
    )
    .option(
      '--stall-every <time>',
      'with --radio wifi: mean time between stalls of each member (default: 4m)',
      duration('30s or 4min'),
    )
    .option(
      '--stall-for <time>',
      'with --radio wifi: duration of a stall, as one value or a range (default: 1s..8s)',
      durationRange,
    )
    .addOption(
      new Option('--no-stalls', 'with --radio wifi: simulate only latency and jitter').conflicts([
        'stallEvery',
        'stallFor',
      ]),
    )
    .option(
      '--copies-per-second <number>',
      'copies of frames that the network can forward (default: 2000 with -c and --radio wifi, otherwise unlimited)',
      wholeNumber(1, LIMITS.copiesPerSecond),
    )
    .addOption(
      new Option('--timing <name>', "timing profile to use instead of the radio's").choices(
        TIMING_PROFILES,
      ),
    )
    .option(
      '--docked-lease <time>',
      'lease duration for a docked robot (default: 180s divided by --speed)',
      duration('90s or 3min'),
    )
    .option('--zones <number>', 'number of independent zones', wholeNumber(1, LIMITS.zones))
    .option(
      '--for <time>',
      'duration of the run in simulated time (default: 10min; 24h with -c or --work)',
      duration('10min, 24h or 7d'),
    )
    .option(
      '--speed <factor>',
      'make robots drive, drain and charge this many times faster than real ones',
      speed,
    )
    .option(
      '--faults <list>',
      'faults to inject at random: all, none, or a list such as crash,loss',
      faults,
    );
}

export function seedRange(text: string): SeedRange {
  const hint = `Use the first and the last seed, such as 1..100 for 100 runs. The highest seed is ${LIMITS.seed}.`;
  const match = /^(\d{1,10})\.\.(\d{1,10})$/.exec(text);
  const [from, to] = [Number(match?.[1]), Number(match?.[2])];
  if (match === null || from > to || to > LIMITS.seed) throw new InvalidArgumentError(hint);
  return { from, to };
}

function durationRange(text: string): number[] {
  const bounds = text.split('..').map(parseDuration);
  if (bounds.length <= 2 && bounds.every((ms) => ms !== null)) return bounds;
  const ambiguity = durationAmbiguity(text);
  if (ambiguity !== null)
    throw new InvalidArgumentError(`The duration is ambiguous: ${ambiguity}.`);
  throw new InvalidArgumentError(
    'Use a duration with a unit, or a range of durations, for example 5s or 1s..8s.',
  );
}

function speed(text: string): number {
  const factor = positiveNumber(text);
  if (factor <= LIMITS.speed) return factor;
  throw new InvalidArgumentError(`Use a number no greater than ${LIMITS.speed}.`);
}

function faults(text: string): FaultName[] {
  if (text === 'none') return [];
  const known = ['all', ...FAULT_NAMES];
  const names = text.split(',').map((name) => name.trim());
  const unknownName = names.find((name) => !known.includes(name));
  if (unknownName === undefined) return faultsOf(names as FaultName[]);
  const what = unknownName === '' ? 'A fault name is empty' : `Unknown fault '${unknownName}'`;
  throw new InvalidArgumentError(`${what}; ${suggestion(unknownName, ['none', ...known])}`);
}

/** Durations are in milliseconds. */
export interface RobotFlags {
  readonly work?: number;
  readonly charge?: number;
  readonly drive?: number;
  readonly battery?: string;
  readonly job?: number;
  readonly idle?: number;
  readonly shift?: { readonly from: string; readonly to: string };
  readonly start?: { readonly typed: string; readonly minuteOfWeek: number };
}

function addRobotOptions(command: Command): Command {
  return command
    .option(
      '--work <time>',
      'working time on a full battery (default: 8h)',
      duration('8h or "8 hours"'),
    )
    .option(
      '--charge <time>',
      'time to charge from empty to full (default: 90min)',
      duration('45min or 1h30m'),
    )
    .option('--drive <time>', 'time to drive to a pad (default: 1min)', duration('30s or 2min'))
    .option('--battery <list>', BATTERY_HELP)
    .option('--job <time>', 'give robots jobs of this mean duration', duration('20min'))
    .option('--idle <time>', 'mean idle time between jobs (default: 1min)', duration('10min'))
    .option(
      '--shift <from-to>',
      'start jobs only during these hours, for example 06:00-22:00',
      shift,
    )
    .option(
      '--start <time>',
      'simulated start time, for example 05:00 or "fri 05:00" (default: mon 00:00)',
      start,
    );
}

function shift(text: string): NonNullable<RobotFlags['shift']> {
  const [from = '', to = '', ...rest] = text.split('-').map((part) => part.trim());
  if (rest.length === 0 && minuteOfDay(from) !== null && minuteOfDay(to) !== null)
    return { from, to };
  throw new InvalidArgumentError('Use two times of day, for example 06:00-22:00.');
}

function start(text: string): NonNullable<RobotFlags['start']> {
  const [, name = 'mon', time = ''] =
    /^(?:([a-z]+) +)?(\S+)$/.exec(text.trim().toLowerCase()) ?? [];
  const day = (WEEKDAYS as readonly string[]).indexOf(name);
  const minute = minuteOfDay(time);
  if (day >= 0 && minute !== null)
    return { typed: text, minuteOfWeek: day * MINUTES_PER_DAY + minute };
  throw new InvalidArgumentError(
    `Use a time of day with an optional weekday (${WEEKDAYS.join(', ')}), for example 05:00 or "fri 05:00".`,
  );
}
