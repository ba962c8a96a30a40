/** Reads the option --battery and the setting `battery`, which have the same values. */

import { existsSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  type BatteryField,
  type BatterySetting,
  batteryEntries,
  chemistryNamed,
  configError,
  describe,
  isWholeBattery,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import { ConfigError } from '../../firmware/index.ts';
import {
  forecastsText,
  logsOf,
  logText,
  parseScenario,
  settingLine,
  settingOf,
  settingText,
} from '../../sim/file/index.ts';
import { BATTERY_PRESETS, type Battery } from '../../sim/index.ts';
import { sum } from '../../src/common/sum.ts';
import { allRobots } from '../../src/protocol/index.ts';
import { usageError } from '../cli/errors.ts';

/** The option has no folder, because its paths are used as typed. */
type Description = Pick<BatterySetting, 'value' | 'where'> & { readonly folder: string | null };
/** The keys of a scenario's `battery`. */
type Properties = Readonly<Record<string, unknown>>;
type Layer = Description & { readonly entries: readonly BatteryField[] };

const OPTION = '--battery';
const CHOICES = `${Object.keys(BATTERY_PRESETS).join(', ')}, a CSV log, or properties such as chemistry=lithium-ion,rest=0.6`;

/** Reads a list such as `turtlebot4,fullAt=80` or `log.csv,cells=3` like a scenario's `battery`. */
export function batteryOf(option: string): Battery {
  return read(layersOf([optionOf(option)], ''));
}

/**
 * The batteries of the first `count` robots, by position. Equal descriptions give the same object.
 * Throws a ConfigError for a setting or a log, and an ExitError (2) for the option.
 */
export function fleetBatteries(
  config: SwarmConfig,
  option: string | undefined,
  count: number,
): (Battery | undefined)[] {
  const known = new Map<string, Battery>();
  return fleetLayers(config, option, count).map((layers) => {
    if (layers.length === 0) return undefined;
    const key = JSON.stringify(merged(layers));
    return known.getOrInsertComputed(key, () => read(layers));
  });
}

/** Values in the zone's settings and in the option that are probably mistakes. Throws as above. */
export function batteryWarnings(zone: SwarmConfig | null, option: string | undefined): string[] {
  const layers = zone
    ? fleetLayers(zone, option, allRobots(zone.roster).length).flat()
    : layersOf(option === undefined ? [] : [optionOf(option)], '');
  return [...new Set(layers.flatMap(warningsOf))];
}

function warningsOf({ where, entries }: Layer): string[] {
  const properties = Object.fromEntries(entries);
  return entries
    .filter(([key, given]) => given !== '' && !Object.is(given, properties[key]))
    .map(
      ([key, given]) =>
        `${where}: '${given}' is ignored, because ${key} is set to ${properties[key]} later in the list; correct or remove it`,
    );
}

/** The total size of the logs that the zone names. A pipe may never end. Throws ConfigError. */
export function logBytes(zone: SwarmConfig): number {
  const logs = fleetLayers(zone, undefined, allRobots(zone.roster).length).map(
    (layers) => merged(layers).log,
  );
  const sizes = [...new Set(logs)].map((log) => {
    if (typeof log !== 'string' || !existsSync(log)) return 0;
    const stats = statSync(log);
    return stats.isFile() || stats.isDirectory() ? stats.size : Number.POSITIVE_INFINITY;
  });
  return sum(sizes);
}

/** Robots beyond those of the file have the zone's battery, or else that of its last robot. */
function fleetLayers(
  { batteries = [], roster }: SwarmConfig,
  option: string | undefined,
  count: number,
): Layer[][] {
  const robots = allRobots(roster);
  const shared = batteries.filter(({ robot }) => robot === null);
  const given = option === undefined ? [] : [optionOf(option)];
  return Array.from({ length: count }, (_, position) => {
    const { id } = robots[position] ?? robots.at(-1)!;
    const hasEntry = position < robots.length || shared.length === 0;
    const own = batteries.filter(({ robot }) => hasEntry && robot === id);
    return layersOf([...shared, ...own, ...given], id);
  });
}

function optionOf(text: string): Description {
  return { value: text, where: `${OPTION} ${text}`, folder: null };
}

/** A preset or a log replaces the descriptions before it, and other properties adjust them. */
function layersOf(descriptions: readonly Description[], id: string): Layer[] {
  const last = descriptions.at(-1);
  if (last === undefined) return [];
  const entries = entriesIn(last, id);
  const isWhole = isWholeBattery(entries);
  return [...(isWhole ? [] : layersOf(descriptions.slice(0, -1), id)), { ...last, entries }];
}

function merged(layers: readonly Layer[]): Properties {
  return Object.fromEntries(layers.flatMap(({ entries }) => entries));
}

function entriesIn(description: Description, id: string): BatteryField[] {
  const { value, folder } = description;
  const pathOf = (log: string): string =>
    folder === null ? log : shownPath(resolve(folder, log.replaceAll('%id', id)));
  const exists = (path: string): boolean => path !== '' && existsSync(pathOf(path));
  const entries = batteryEntries(value, { exists, presets: Object.keys(BATTERY_PRESETS) });
  if (entries === null)
    refuse(description, `battery cannot be ${describe(value)}`, `specify ${CHOICES}`);
  if (entries.filter(([key]) => key === 'log').length > 1)
    refuse(description, 'specify only one log', 'each robot in a file can have a separate one');
  return entries.map(([key, given]) => {
    if (key === 'chemistry') return [key, chemistryNamed(given) ?? given];
    return [
      key,
      key === 'log' && typeof given === 'string' && given !== '' ? pathOf(given) : given,
    ];
  });
}

function read(layers: readonly Layer[]): Battery {
  const layerWith = (key = ''): Layer =>
    layers.findLast(({ entries }) => entries.some(([name]) => name === key)) ?? layers.at(-1)!;
  try {
    return parseScenario(JSON.stringify({ battery: merged(layers) }), OPTION).battery!;
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    const { where, path, what, mend } = error.problems[0]!;
    // A problem in the log has its own location.
    if (!where.startsWith(OPTION)) {
      const layer = layerWith('log');
      throw layer.folder === null ? error : configError(layer.where, `${where}: ${what}`, mend);
    }
    const hints = [mend, ...error.problems.slice(1).map((one) => `${one.what}; ${one.mend}`)];
    const sentences = hints.map((hint) => (hint.endsWith('?') ? hint : `${hint}.`));
    refuse(layerWith(path.split('.')[1]), what, `${sentences.join(' ')} Specify ${CHOICES}`);
  }
}

function refuse({ where, folder }: Description, what: string, hint: string): never {
  const error = configError(where, what, hint);
  throw folder === null ? usageError(error.message) : error;
}

/** What `roost plan` and `roost check` print about the logs that batteries were read from. */

type Batteries = readonly (Battery | undefined)[];

/** `before` and `after` are the paragraphs around the verdict. Null without a log. */
export function plannedLogs(batteries: Batteries) {
  const logs = logsOf(batteries);
  if (logs.length === 0) return null;
  return {
    before: logs.map((log) => logText(log)),
    after: [forecastsText(logs), ...logs.map(settingText)],
    json: logs.map((log) => ({
      ...log.summary,
      setting: settingOf(log),
      settingLine: settingLine(log),
    })),
  };
}

export function checkedLogs(batteries: Batteries): string[] {
  return logsOf(batteries).map((log) => logText(log, 'battery: { log: FILE, SETTING: VALUE }'));
}
