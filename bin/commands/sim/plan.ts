/**
 * Combines a scenario file and command-line options into the runs to perform. Both are validated
 * together, which catches a script that names a robot removed by `--robots`.
 */

import { ConfigError, pathArgument } from '../../../firmware/index.ts';
import { faultNames } from '../../../sim/faults/index.ts';
import { type OptionSetting, parseScenario, readScenario } from '../../../sim/file/index.ts';
import type { Scenario } from '../../../sim/index.ts';
import { formatExactDuration } from '../../../sim/scenario/index.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { say } from '../../terminal/say.ts';
import { quoted } from '../../terminal/shell.ts';
import type { ScenarioFlags, SeedRange } from './scenario-options.ts';

export interface Plan {
  /** The scenario with the first seed. */
  readonly scenario: Scenario;
  readonly seeds: SeedRange;
}

/**
 * Applies the options to the scenario at `path`, or to the default scenario if `path` is null.
 * Throws a ConfigError (exit code 3) for the file, and an ExitError (2) if only options are wrong.
 */
export function planOf(path: string | null, flags: ScenarioFlags): Plan {
  const settings = settingsOf(flags);
  const scenario = readWith(path, settings);
  return { scenario, seeds: flags.seeds ?? { from: scenario.seed, to: scenario.seed } };
}

/** The command that repeats the run of one seed. */
export function repeatCommand(path: string | null, flags: ScenarioFlags, seed: number): string {
  const { seeds: _, ...others } = flags;
  const options = settingsOf({ ...others, seed }).map(({ option }) => option);
  return ['roost sim', ...(path === null ? [] : [quoted(pathArgument(path))]), ...options].join(
    ' ',
  );
}

function readWith(path: string | null, settings: readonly OptionSetting[]): Scenario {
  try {
    // Without a file, the options apply to an empty scenario.
    return path === null
      ? parseScenario('{}', '', settings)
      : readScenario(path, settings, (text) => say(`warning: ${text}`));
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const { problems, message } = error;
    const options = new Set(settings.map(({ option }) => option));
    if (!problems.every(({ where }) => options.has(where))) throw error;
    const text = problems.length === 1 ? message : new ConfigError(SUBJECT, problems).message;
    throw new ExitError(text, EXIT.usage);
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
  const { seed = flags.seeds?.from, for: forMs, faults } = flags;
  const given: readonly (readonly [key: OptionSetting['path'][0], value: unknown])[] = [
    ['seed', seed],
    ...PLAIN.map((key) => [key, flags[key]] as const),
    ['for', forMs === undefined ? undefined : formatExactDuration(forMs)],
    ['faults', faults === undefined ? undefined : faultNames(faults)],
  ];
  const whole = given
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => settingOf([key], key, value));
  return [...whole, ...(flags.stalls === false ? [NO_STALLS] : []), ...nestedSettings(flags)];
}

/** Options that set one key of a mapping and keep its others. They apply after `--timing`. */
function nestedSettings({ stallEvery, stallFor, dockedLease }: ScenarioFlags): OptionSetting[] {
  const settings: OptionSetting[] = [];
  if (stallEvery !== undefined)
    settings.push(settingOf(['stalls', 'every'], 'stall-every', formatExactDuration(stallEvery)));
  if (stallFor !== undefined)
    settings.push(
      settingOf(['stalls', 'for'], 'stall-for', stallFor.map(formatExactDuration).join('..')),
    );
  if (dockedLease !== undefined)
    settings.push(
      settingOf(
        ['timing', 'dockedLeaseMs'],
        'docked-lease',
        Math.round(dockedLease),
        formatExactDuration(dockedLease),
      ),
    );
  return settings;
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
