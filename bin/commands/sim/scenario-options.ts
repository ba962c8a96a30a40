/**
 * The options that define a scenario or override a scenario file. plan.ts builds the scenario from
 * them, and is separate because it loads much that other commands do not need.
 */

import { type Command, InvalidArgumentError, Option } from 'commander';
import { suggestion } from '../../../firmware/config/choices.ts';
import {
  FAULT_NAMES,
  type FaultName,
  faultsOf,
  LIMITS,
  type RadioName,
  type Scenario,
} from '../../../sim/index.ts';
import { TIMING_PROFILES, type TimingProfile } from '../../../src/radio/timing.ts';
import { durationAmbiguity, parseDuration } from '../../../src/runtime/duration.ts';
import { collect, duration, positiveNumber, wholeNumber } from '../../arguments.ts';
import { addRobotOptions, type RobotFlags } from './robot-options.ts';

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
    .option('-c, --config <file>', 'simulate the swarm of this swarm file')
    .option('--set <path=value>', 'override a setting of the file (repeatable)', collect);
  return addRobotOptions(command)
    .option(
      '--seed <number>',
      'decides everything that is random: the same number repeats the run',
      wholeNumber(0, LIMITS.seed),
    )
    .addOption(
      new Option('--seeds <range>', 'one run for each of these seeds, as 1..100')
        .argParser(seedRange)
        .conflicts('seed'),
    )
    .option('--robots <number>', 'how many robots in a zone', wholeNumber(1, LIMITS.robots))
    .option('--pads <number>', 'how many charging pads in a zone', wholeNumber(1, LIMITS.pads))
    .option(
      '--corridors <number>',
      'how many corridors lead to the pads, each with room for one robot',
      wholeNumber(0, LIMITS.corridors),
    )
    .addOption(
      new Option('--guard <guard>', 'who lets robots onto the pads').choices([
        'controller',
        'robots',
      ]),
    )
    .option('--anonymous', 'robots are all alike: none has an id of its own')
    .addOption(new Option('--radio <name>', 'which radio to simulate').choices(TIMING_PROFILES))
    .option(
      '--stall-every <time>',
      'wifi: mean time between two stalls of a member (default: 4m)',
      duration('30s or 4min'),
    )
    .option(
      '--stall-for <time>',
      'wifi: how long a stall lasts, as 5s (default: 1s..8s)',
      durationRange,
    )
    .addOption(
      new Option('--no-stalls', 'wifi: latency and jitter only').conflicts([
        'stallEvery',
        'stallFor',
      ]),
    )
    .addOption(
      new Option('--timing <name>', "timing profile, if not the radio's").choices(TIMING_PROFILES),
    )
    .option(
      '--docked-lease <time>',
      'lease of a docked robot (default: 180s divided by --speed)',
      duration('90s or 3min'),
    )
    .option('--zones <number>', 'how many swarms side by side', wholeNumber(1, LIMITS.zones))
    .option(
      '--for <time>',
      'length of the run in simulated time (default: 10min; 24h with -c or --work)',
      duration('10min, 24h or 7d'),
    )
    .option('--speed <factor>', 'how many times faster than real ones the robots live', speed)
    .option('--faults <list>', 'faults mixed at random: all, none, or names as crash,loss', faults);
}

function seedRange(text: string): SeedRange {
  const hint = `Write two whole numbers from 0 to ${LIMITS.seed}, the lower one first, as 1..100.`;
  const match = /^(\d{1,10})\.\.(\d{1,10})$/.exec(text);
  const [from, to] = [Number(match?.[1]), Number(match?.[2])];
  if (match === null || from > to || to > LIMITS.seed) throw new InvalidArgumentError(hint);
  return { from, to };
}

function durationRange(text: string): number[] {
  const bounds = text.split('..').map(parseDuration);
  if (bounds.length <= 2 && bounds.every((ms) => ms !== null)) return bounds;
  const ambiguity = durationAmbiguity(text);
  if (ambiguity !== null) throw new InvalidArgumentError(`It is ambiguous: ${ambiguity}.`);
  throw new InvalidArgumentError(
    'Write a duration with its unit, or a range of two, for instance 5s or 1s..8s.',
  );
}

function speed(text: string): number {
  const factor = positiveNumber(text);
  if (factor <= LIMITS.speed) return factor;
  throw new InvalidArgumentError(`Write a number of at most ${LIMITS.speed}.`);
}

function faults(text: string): FaultName[] {
  if (text === 'none') return [];
  const known = ['all', ...FAULT_NAMES];
  const names = text.split(',').map((name) => name.trim());
  const unknownName = names.find((name) => !known.includes(name));
  if (unknownName === undefined) return faultsOf(names as FaultName[]);
  const what = unknownName === '' ? 'A name is empty' : `There is no fault '${unknownName}'`;
  throw new InvalidArgumentError(`${what}; ${suggestion(unknownName, ['none', ...known])}`);
}
