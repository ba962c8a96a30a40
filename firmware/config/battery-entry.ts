/**
 * The setting `battery`. The schema accepts any value, so that no mistake and no missing log can keep
 * a member from starting. Forecasts validate it, and stated-battery.ts reads the members' part.
 */

import * as z from 'zod';
import { locate, type Setting } from '../settings/finding.ts';
import { type Path, startsWith, valueAt } from '../settings/path.ts';
import type { Source } from '../settings/source.ts';
import type { BatterySetting } from '../settings/swarm-config.ts';
import { membersOf } from '../settings/written-members.ts';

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
