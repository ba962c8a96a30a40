/**
 * The setting `battery`. The schema accepts any value, so that no mistake and no missing log can keep
 * a member from starting. Forecasts validate it. Members take only the gauge and the charging time of
 * measured entries.
 */

import * as z from 'zod';
import { durationAmbiguity, parseDuration } from '../../src/common/duration.ts';
import { allRobots } from '../../src/protocol/index.ts';
import type { StatedBattery } from '../../src/roles/index.ts';
import { locate, type Setting } from '../settings/finding.ts';
import { describe, type Path, startsWith, valueAt } from '../settings/path.ts';
import type { Source } from '../settings/source.ts';
import type { BatterySetting, SwarmConfig } from '../settings/swarm-config.ts';
import { membersOf } from '../settings/written-members.ts';
import { batteryEntries, isWholeBattery } from './battery-list.ts';

export function batteryEntry(whose: string) {
  return z
    .unknown()
    .optional()
    .meta({
      description:
        `The battery of ${whose}, for roost sim, plan and check: a preset, a CSV log or properties, ` +
        'as for --battery. With measured: true, members use its gauge (voltage or fuel) and charge (the time from empty to full).',
      examples: [
        'turtlebot4',
        'rover',
        './log.csv',
        'work=4h,charge=1h',
        { gauge: 'voltage', charge: '90m', measured: true },
      ],
      anyOf: [{ type: 'string' }, { type: 'object' }],
    });
}

/** Where one zone has the setting. The zone's own comes first. */
export function batteryPaths(zone: unknown): Path[] {
  const own = membersOf(zone, 'robots').map(({ path }) => [...path, 'battery']);
  return [['battery'], ...own].filter((path) => valueAt(zone, path) !== undefined);
}

/** An empty value counts as absent, so `--set battery=` removes the setting. */
export function resolveBatteries(
  source: Source,
  settings: readonly Setting[],
  folder: string,
): BatterySetting[] {
  return batteryPaths(source.value).flatMap((path) => {
    const value = valueAt(source.value, path);
    if (value === null || value === '') return [];
    const id = valueAt(source.value, [...path.slice(0, -1), 'id']);
    const also = settings.map((one) => one.path).filter((other) => startsWith(other, path));
    const { where } = locate([{ path, also, what: '', fix: '' }], source, settings)[0]!;
    return [{ robot: id === undefined ? null : String(id), value, folder, where }];
  });
}

/** The values of `gauge`. Members take all but `voltage` for a fuel gauge. */
export const GAUGE_NAMES = [
  'smooth',
  'stepped',
  'voltage',
  'noisy',
  'intermittent',
  'fuel',
] as const;

const MINUTE_MS = 60_000;
const MAX_CHARGE_MS = 7 * 24 * 60 * MINUTE_MS;

type Zone = Pick<SwarmConfig, 'roster' | 'boards'>;

/** One setting. A key that is present but undefined hides the zone's value. */
interface Statement {
  readonly values: StatedBattery;
  readonly replacesZone: boolean;
  /** It has a gauge or a charging time, but no `measured`. */
  readonly isUnmarked: boolean;
  readonly mistakes: readonly string[];
}

function statementOf({ value, where }: BatterySetting): Statement {
  const entries = batteryEntries(value) ?? [];
  const given = Object.fromEntries(entries);
  const isMeasured = given.measured === true;
  const values = {
    ...('gauge' in given && { gauge: isMeasured ? gaugeOf(given.gauge) : undefined }),
    ...('charge' in given && { chargeMs: isMeasured ? chargeMsOf(given.charge) : undefined }),
  };
  return {
    values,
    replacesZone: isWholeBattery(entries) || ('measured' in given && !isMeasured),
    isUnmarked: Object.keys(values).length > 0 && !('measured' in given),
    mistakes: mistakesIn(given, values).map((text) => `${where}: ${text}`),
  };
}

function gaugeOf(name: unknown): StatedBattery['gauge'] {
  if (name === 'voltage') return name;
  return GAUGE_NAMES.some((known) => known === name) ? 'fuel' : undefined;
}

function chargeMsOf(time: unknown): number | undefined {
  const ms = Math.round((typeof time === 'string' && parseDuration(time)) || 0);
  return ms > 0 && ms <= MAX_CHARGE_MS ? ms : undefined;
}

function mistakesIn(given: Record<string, unknown>, { gauge, chargeMs }: StatedBattery): string[] {
  const { measured = false, charge } = given;
  const ignored = (key: string, fix: string): string[] =>
    key in given ? [`battery.${key} is ${describe(given[key])}, which members ignore; ${fix}`] : [];
  if (measured === false) return [];
  if (measured !== true) return ignored('measured', 'use true or false');
  if (!('gauge' in given || 'charge' in given))
    return [
      'the battery is marked as measured, but members use only its own gauge and charge; add at least one of them',
    ];
  const timeFix =
    (typeof charge === 'string' && durationAmbiguity(charge)) ||
    'use a time with a unit, such as 90m or 2h, of at most 7 days';
  return [
    ...(gauge ? [] : ignored('gauge', 'use voltage or fuel')),
    ...(chargeMs ? [] : ignored('charge', timeFix)),
    ...(chargeMs && chargeMs < MINUTE_MS
      ? [`battery.charge is ${charge}, which is too short for a real battery; for minutes, use m`]
      : []),
  ];
}

/** A virtual robot's battery is not the one that its owner measured. */
function realRobots({ roster, boards }: Zone): string[] {
  return allRobots(roster).flatMap(({ id }) => (boards.get(id)?.kind === 'virtual' ? [] : id));
}

/** Never throws: a mistake is a warning, and its value is ignored. */
export function resolveStatedBatteries(settings: readonly BatterySetting[], zone: Zone) {
  const statements = new Map(settings.map((one) => [one.robot, statementOf(one)]));
  const stated = realRobots(zone).flatMap((id): [string, StatedBattery][] => {
    const own = statements.get(id);
    const shared = own?.replacesZone ? undefined : statements.get(null);
    const { gauge, chargeMs } = { ...shared?.values, ...own?.values };
    if (!gauge && !chargeMs) return [];
    return [[id, { ...(gauge && { gauge }), ...(chargeMs && { chargeMs }) }]];
  });
  const warnings = new Set([...statements.values()].flatMap(({ mistakes }) => mistakes));
  return { stated, warnings: [...warnings] };
}

/** Whether loading the file has already warned about the `battery` at this location. */
export function hasBatteryWarning({ batteries = [] }: SwarmConfig, where: string): boolean {
  return batteries.some((one) => one.where === where && statementOf(one).mistakes.length > 0);
}

/** Only for `roost check`, because an entry that is meant for simulations is no mistake. */
export function unmeasuredBatteryHints(config: SwarmConfig): string[] {
  const real = realRobots(config);
  const hints = (config.batteries ?? [])
    .filter((one) => real.some((id) => id === (one.robot ?? id)) && statementOf(one).isUnmarked)
    .map(({ where, value }) => {
      const key = typeof value === 'string' ? 'measured=' : 'measured: ';
      return `${where}: only simulations use this battery's gauge and charge; add ${key}true if they describe the real battery, and otherwise ${key}false`;
    });
  return [...new Set(hints)];
}

/** The value of `battery` that states exactly this. */
export function measuredEntry({ gauge, chargeMs }: StatedBattery): object {
  const time = (ms: number): string => (ms % MINUTE_MS ? `${ms}ms` : `${ms / MINUTE_MS}m`);
  return { ...(gauge && { gauge }), ...(chargeMs && { charge: time(chargeMs) }), measured: true };
}
