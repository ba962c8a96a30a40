/**
 * Combines a swarm file or scenario file with the command-line options into the runs to perform.
 * Both are validated together, which catches a script that names a robot removed by `--robots`.
 */

import { statSync } from 'node:fs';
import { applySettings, readSource, valueAt } from '../../firmware/config/index.ts';
import { ConfigError, pathArgument, quoted } from '../../firmware/index.ts';
import { faultNames } from '../../sim/faults/index.ts';
import { type OptionSetting, parseScenario, readScenario } from '../../sim/file/index.ts';
import type { Scenario } from '../../sim/index.ts';
import { formatExactDuration } from '../../sim/scenario/index.ts';
import { usageError } from '../cli/errors.ts';
import { say } from '../cli/say.ts';
import { batteryWarnings } from '../plan/battery.ts';
import { paced } from './pacing.ts';
import { robotAssumptions, robotOptionsOf, withBatteries, withRobots } from './robots.ts';
import type { ScenarioFlags, SeedRange } from './scenario-options.ts';
import { isSwarmFile, swarmZones } from './swarm-file.ts';

export interface Plan {
  /** The scenario with the first seed. For a swarm file, that of its first zone. */
  readonly scenario: Scenario;
  readonly seeds: SeedRange;
  /** Present if the robots are real ones: those of a swarm file, or of options such as --work. */
  readonly assumptions?: readonly string[];
  /** Present for a swarm file. The lists are by zone. */
  readonly swarm?: { readonly zones: readonly Scenario[]; readonly radios: readonly unknown[] };
}

type Warn = (text: string) => void;

/** Real robots are simulated for a day, unless a file or an option says otherwise. */
const REAL_DEFAULTS = { speed: 1, for: '24h' } as const;

/**
 * Applies the options to the swarm file or scenario that `path` or -c names, or else to the default
 * scenario. Throws a ConfigError (exit code 3) for the file, and an ExitError (2) if only options
 * are wrong.
 */
export function planOf(
  path: string | null,
  flags: ScenarioFlags,
  warn: Warn = (text) => say(`warning: ${text}`),
): Plan {
  const { config } = flags;
  if (path !== null && config !== undefined)
    throw usageError(`specify either ${path} or -c ${config}, not both`);
  const file = config ?? path;
  const written = config === undefined ? peek(path) : readSource(config).value;
  const isSwarm = file !== null && isSwarmFile(written);
  if (config !== undefined && !isSwarm)
    warn(
      `${config} has no swarm setting, so it is read as a scenario file; scenario files do not need -c`,
    );
  const plan = isSwarm ? swarmPlan(file, flags, warn) : scenarioPlan(file, written, flags, warn);
  const { seed } = plan.scenario;
  return { ...plan, seeds: flags.seeds ?? { from: seed, to: seed } };
}

/** Empty if the file is invalid, which its reader reports, or is a pipe that can be read only once. */
function peek(path: string | null): Readonly<Record<string, unknown>> {
  try {
    return path !== null && statSync(path).isFile() ? readSource(path).value : {};
  } catch {
    return {};
  }
}

function swarmPlan(path: string, flags: ScenarioFlags, warn: Warn): Omit<Plan, 'seeds'> {
  const options = settingsOf(flags).filter(({ path }) => RUN_SETTINGS.includes(path[0]));
  const base = readWith(null, [...defaultsFor({}), ...options], warn);
  const found = swarmZones(path, flags, base);
  for (const warning of new Set(found.flatMap(({ warnings }) => warnings))) warn(warning);
  const made = found.map(({ scenario, batteries, assumptions, hasOwnBeat }) => {
    const zone = withPacing(withBatteries(scenario, batteries, flags), hasOwnBeat);
    return { ...zone, assumptions: [...assumptions, ...zone.assumptions] };
  });
  const zones = made.map(({ scenario }) => scenario);
  const byZone = zones.map((scenario) => robotAssumptions(scenario, flags));
  const withZones = (text: string): string => {
    const names = zones.filter((_, at) => byZone[at]!.includes(text)).map(({ zone }) => zone);
    return names.length === zones.length ? text : `in zone ${names.join(', ')}: ${text}`;
  };
  const assumptions = [
    ...byZone.flat().map(withZones),
    ...made.flatMap((zone) => zone.assumptions),
  ];
  return {
    scenario: zones[0]!,
    assumptions: [...new Set(assumptions)],
    swarm: { zones, radios: found.map(({ radio }) => radio) },
  };
}

/** The scenario settings that a swarm file does not have. */
const RUN_SETTINGS: readonly string[] = [
  'seed',
  'for',
  'faults',
  'radio',
  'stalls',
  'copiesPerSecond',
];

function scenarioPlan(
  path: string | null,
  written: Readonly<Record<string, unknown>>,
  flags: ScenarioFlags,
  warn: Warn,
): Omit<Plan, 'seeds'> {
  const settings = [...settingsOf(flags), ...overridesOf(flags)];
  if (robotOptionsOf(flags).length === 0) return { scenario: readWith(path, settings, warn) };
  const real = withRobots(readWith(path, [...defaultsFor(written), ...settings], warn), flags);
  for (const warning of batteryWarnings(null, flags.battery)) warn(warning);
  const hasOwnBeat = path !== null || settings.some((setting) => setting.path[1] === 'beatMs');
  const { scenario, assumptions } = withPacing(real, hasOwnBeat || real.speed !== 1);
  return { scenario, assumptions: [...robotAssumptions(scenario, flags), ...assumptions] };
}

function withPacing(scenario: Scenario, isExact: boolean) {
  const slowed = isExact ? null : paced(scenario);
  return { scenario: slowed?.scenario ?? scenario, assumptions: slowed ? [slowed.assumption] : [] };
}

function defaultsFor(written: Readonly<Record<string, unknown>>): OptionSetting[] {
  return (['speed', 'for'] as const)
    .filter((key) => !(key in written))
    .map((key) => settingOf([key], key, REAL_DEFAULTS[key]));
}

/** Converts --set for a scenario. */
function overridesOf({ set = [] }: ScenarioFlags): OptionSetting[] {
  return set.map((text) => {
    const file = {};
    const setting = applySettings(file, [text])[0]!;
    if (setting.path.length > 2)
      throw usageError(
        `${setting.option}: a scenario setting has at most two levels, for example charging.chargeTo=80; ` +
          'to override a setting in a swarm file, specify the file with -c',
      );
    return { ...setting, value: valueAt(file, setting.path) } as OptionSetting;
  });
}

/** The command that repeats the run of one seed. */
export function repeatCommand(path: string | null, flags: ScenarioFlags, seed: number): string {
  const { seeds: _, ...others } = flags;
  const { config, set = [] } = flags;
  return [
    'roost sim',
    ...(path === null ? [] : [quoted(pathArgument(path))]),
    ...(config === undefined ? [] : [`-c ${quoted(pathArgument(config))}`]),
    ...settingsOf({ ...others, seed }).map(({ option }) => option),
    ...robotOptionsOf(flags),
    ...set.map((text) => `--set ${quoted(withoutCredentials(text))}`),
  ].join(' ');
}

/** The simulator never connects to a broker, so a URL works as well without its user and password. */
function withoutCredentials(text: string): string {
  return text.replace(/(:\/\/)(?:(?!:\/\/).)*@/gs, '$1').replace(/\b[0-9a-f]{64}\b/gi, '...');
}

function readWith(path: string | null, settings: readonly OptionSetting[], warn: Warn): Scenario {
  try {
    // Without a file, the options apply to an empty scenario.
    return path === null ? parseScenario('{}', '', settings) : readScenario(path, settings, warn);
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const { problems, message } = error;
    const options = new Set(settings.map(({ option }) => option));
    if (!problems.every(({ where }) => options.has(where))) throw error;
    const text = problems.length === 1 ? message : new ConfigError(SUBJECT, problems).message;
    throw usageError(text);
  }
}

const SUBJECT = 'the command line';

/** Options whose value is used unchanged as the setting of the same name. */
const PLAIN = [
  'robots',
  'pads',
  'corridors',
  'guard',
  'anonymous',
  'radio',
  'timing',
  'zones',
  'speed',
] as const;

const NO_STALLS: OptionSetting = {
  path: ['stalls'],
  value: 'none',
  typed: 'none',
  option: '--no-stalls',
};

/** Converts the scenario options to settings, and ignores all other options. */
function settingsOf(flags: ScenarioFlags): OptionSetting[] {
  const { seed = flags.seeds?.from, faults, stallFor, dockedLease } = flags;
  const time = (ms?: number) => (ms === undefined ? ms : formatExactDuration(ms));
  const leaseMs = dockedLease && Math.round(dockedLease);
  const settings = [
    settingOf(['seed'], 'seed', seed),
    ...PLAIN.map((key) => settingOf([key], key, flags[key])),
    settingOf(['for'], 'for', time(flags.for)),
    settingOf(['faults'], 'faults', faults && faultNames(faults)),
    ...(flags.stalls === false ? [NO_STALLS] : []),
    settingOf(['copiesPerSecond'], 'copies-per-second', flags.copiesPerSecond),
    // These set one key of a mapping and keep its others, so they apply after `--timing`.
    settingOf(['stalls', 'every'], 'stall-every', time(flags.stallEvery)),
    settingOf(['stalls', 'for'], 'stall-for', stallFor?.map(formatExactDuration).join('..')),
    settingOf(['timing', 'dockedLeaseMs'], 'docked-lease', leaseMs, time(dockedLease)),
  ];
  return settings.filter(({ value }) => value !== undefined);
}

function settingOf(
  path: OptionSetting['path'],
  name: string,
  value: unknown,
  text = typed(value),
): OptionSetting {
  return { path, value, typed: text, option: value === true ? `--${name}` : `--${name} ${text}` };
}

/** Formats a value as it is typed after its option. */
function typed(value: unknown): string {
  if (Array.isArray(value)) return value.length === 0 ? 'none' : value.join(',');
  return String(value);
}
