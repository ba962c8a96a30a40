/**
 * Validates charging levels as a robot will use them: the swarm's, then the robot's own, then those
 * of the schedule's active windows. Values of the wrong type are skipped; the schema reports them.
 */

import {
  MINUTES_PER_DAY,
  MINUTES_PER_WEEK,
  minuteOfDay,
  minutesUntilChange,
  overridesAt,
  type ScheduleWindow,
} from '../../src/roles/charging/index.ts';
import { chargingOf } from '../settings/defaults.ts';
import type { Finding } from '../settings/finding.ts';
import { nearest } from '../settings/nearest.ts';
import { isMapping, membersAt, type Path, pathText, valueAt } from '../settings/path.ts';
import { scheduleSchema } from './charging-entry.ts';

const LEVELS = ['criticalBelow', 'requestBelow', 'topUpBelow', 'chargeTo'] as const;
type Level = (typeof LEVELS)[number] | 'emptyAt';

const SWARM: Path = ['charging'];
const SCHEDULE: Path = ['charging', 'schedule'];

/** A level after merging, and the mapping that it comes from. */
interface Merged {
  readonly key: Level;
  readonly percent: number;
  readonly layer: Path;
}

/** Contradictions between levels. `robots` are the paths of the robots' own levels. */
export function validateCharging(
  value: unknown,
  robots: readonly Path[] = robotLayers(value).filter((path) => isMapping(valueAt(value, path))),
): Finding[] {
  return [
    ...firstContradictions(value, robots),
    ...incompleteEntries(value),
    ...windowMistakes(value),
  ];
}

/** A mistake in the swarm's levels would otherwise be repeated for each robot and window. */
function firstContradictions(value: unknown, robots: readonly Path[]): Finding[] {
  const periods = periodsOf(value).filter((windows) => windows.length > 0);
  const stages: Path[][][] = [
    [[]],
    [...robots.map((robot) => [robot]), ...periods],
    robots.flatMap((robot) => periods.map((windows) => [robot, ...windows])),
  ];
  for (const stage of stages) {
    const findings = stage.flatMap((layers) => contradictions(value, [SWARM, ...layers]));
    if (findings.length > 0)
      return [...new Map(findings.map((one) => [pathText(one.path), one])).values()];
  }
  return [];
}

function contradictions(value: unknown, layers: readonly Path[]): Finding[] {
  const [criticalBelow, requestBelow, topUpBelow, chargeTo] = merged(value, layers);
  const findings: Finding[] = [];
  const report = (one: Merged, relation: string, other: Merged, fix: string): void => {
    const isOtherLater = layers.indexOf(other.layer) > layers.indexOf(one.layer);
    const [blamed, second] = isOtherLater ? [other, one] : [one, other];
    const text = ({ key, percent, layer }: Merged): string =>
      layer === blamed.layer ? `${key} (${percent})` : `${pathText([...layer, key])} (${percent})`;
    findings.push({
      path: [...blamed.layer, blamed.key],
      also: [[...second.layer, second.key]],
      what: `${text(one)} ${relation} ${text(other)}`,
      fix,
    });
  };
  if (chargeTo.percent <= requestBelow.percent) {
    const hint = 'raise chargeTo, or a robot would request a pad again right after charging';
    report(chargeTo, 'must be greater than', requestBelow, hint);
  }
  // The role ignores a window's lower requestBelow, which gets a warning.
  if (criticalBelow.percent >= requestBelow.percent && !isWindow(requestBelow.layer)) {
    const hint = 'lower criticalBelow, or a robot would already be critical when it requests a pad';
    report(criticalBelow, 'must be less than', requestBelow, hint);
  }
  const layer = layers.findLast((path) => levelAt(value, path, 'emptyAt') !== undefined);
  const emptyAt =
    layer && ({ key: 'emptyAt', layer, percent: levelAt(value, layer, 'emptyAt')! } as const);
  if (emptyAt && emptyAt.percent >= requestBelow.percent && !isWindow(requestBelow.layer)) {
    const hint = 'raise requestBelow, or a robot would switch itself off before it requests a pad';
    report(emptyAt, 'must be less than', requestBelow, hint);
  }
  // The role caps a level that was written for other robots or other hours.
  const isOwn = topUpBelow.layer === layers.at(-1) && layers.length <= 2;
  if (findings.length === 0 && isOwn && topUpBelow.percent > chargeTo.percent) {
    const hint = 'lower topUpBelow, or raise chargeTo';
    report(topUpBelow, 'must not exceed', chargeTo, hint);
  }
  return findings;
}

/** The levels in the order of `LEVELS`. Later layers win, and an absent `topUpBelow` is 0. */
function merged(value: unknown, layers: readonly Path[]): [Merged, Merged, Merged, Merged] {
  const defaults = chargingOf(undefined);
  return LEVELS.map((key): Merged => {
    const layer = layers.findLast((path) => levelAt(value, path, key) !== undefined) ?? SWARM;
    return { key, layer, percent: levelAt(value, layer, key) ?? defaults[key] ?? 0 };
  }) as [Merged, Merged, Merged, Merged];
}

/** An entry is either a window or a deadline. */
function incompleteEntries(value: unknown): Finding[] {
  return listAt(value, SCHEDULE).flatMap((entry, index): Finding[] => {
    if (!isMapping(entry)) return [];
    const path = [...SCHEDULE, index];
    const needed = 'by' in entry ? ['by', 'chargeTo'] : ['from', 'to'];
    const missing = needed.find((key) => !(key in entry));
    const fix =
      'use from and to for a window, or a deadline such as { by: "07:00", chargeTo: 100 }';
    if (missing) return [{ path, what: `${missing} is missing`, fix }];
    const other = Object.keys(entry).find((key) => ![...needed, 'days'].includes(key));
    if (!('by' in entry) || other === undefined) return [];
    return [{ path: [...path, other], what: `a deadline cannot have ${other}`, fix }];
  });
}

function windowMistakes(value: unknown): Finding[] {
  return windowsOf(value).flatMap(({ path, window }): Finding[] => {
    const { from, to, requestBelow, topUpBelow, chargeTo, park } = window;
    if (minuteOfDay(from) === MINUTES_PER_DAY) {
      const fix = 'use from: "00:00" on the next day';
      return [{ path: [...path, 'from'], what: 'a window cannot start at 24:00', fix }];
    }
    if (minuteOfDay(from) === minuteOfDay(to)) {
      const fix = 'for a whole day, use from: "00:00", to: "24:00"';
      const what = `the window starts and ends at ${from}`;
      return [{ path: [...path, 'to'], also: [[...path, 'from']], what, fix }];
    }
    if ((requestBelow ?? topUpBelow ?? chargeTo ?? park) !== undefined) return [];
    const fix = 'add requestBelow, topUpBelow, chargeTo or park: true';
    return [{ path, what: `the window from ${from} to ${to} does not set a charging level`, fix }];
  });
}

/** Valid settings that have no effect. */
export function chargingWarnings(value: unknown): Finding[] {
  return [...ineffectiveLevels(value), ...hiddenWindows(value), ...unusedPads(value)];
}

function ineffectiveLevels(value: unknown): Finding[] {
  const robots = robotLayers(value);
  const requestBelowOf = (layer: Path): number => merged(value, [SWARM, layer])[1].percent;
  const lowest = Math.min(...robots.map(requestBelowOf));
  const layers = [SWARM, ...robots, ...windowsOf(value).map(({ path }) => path)];
  return layers.flatMap((layer): Finding[] => {
    const requestBelow = levelAt(value, layer, 'requestBelow');
    if (isWindow(layer) && requestBelow !== undefined && requestBelow < lowest) {
      const what = `requestBelow (${requestBelow}) has no effect, because a window cannot lower it below the regular level (${lowest})`;
      const fix = 'lower charging.requestBelow, and raise it in a window for the other hours';
      return [{ path: [...layer, 'requestBelow'], what, fix }];
    }
    const topUpBelow = levelAt(value, layer, 'topUpBelow') ?? 0;
    const floor = robots.includes(layer)
      ? requestBelowOf(layer)
      : Math.max(lowest, isWindow(layer) ? (requestBelow ?? 0) : 0);
    if (topUpBelow === 0 || topUpBelow > floor) return [];
    const what = `topUpBelow (${topUpBelow}) has no effect, because it is not above requestBelow (${floor})`;
    const fix = 'raise topUpBelow, or set it to 0 to disable top-ups';
    return [{ path: [...layer, 'topUpBelow'], also: [[...SWARM, 'requestBelow']], what, fix }];
  });
}

/** Overlaps are allowed, but a window that later ones override at all times is in the wrong order. */
function hiddenWindows(value: unknown): Finding[] {
  const periods = periodsOf(value);
  return windowsOf(value).flatMap(({ path, window }): Finding[] => {
    const sets = (layer: Path, key: string) => valueAt(value, [...layer, key]) !== undefined;
    const keys = [...LEVELS, 'park'].filter((key) => sets(path, key));
    const winners = periods
      .filter((layers) => layers.some((layer) => layer.at(-1) === path.at(-1)))
      .flatMap((layers) => keys.map((key) => layers.findLast((layer) => sets(layer, key))!))
      .map((layer) => pathText(layer));
    if (winners.includes(pathText(path))) return [];
    const what = `the window from ${window.from} to ${window.to} has no effect, because ${winners[0]} overrides it`;
    return [
      { path, what, fix: 'move this window down the list, because later windows take precedence' },
    ];
  });
}

/** Names in `robots[].pads` that are not pads of this zone. */
export function validateRobotPads(value: unknown): Finding[] {
  const idsOf = (key: string): string[] =>
    listAt(value, [key]).map((entry) => String(valueAt(entry, ['id'])));
  const pads = idsOf('pads');
  if (pads.length === 0) return [];
  return membersAt(value, 'robots').flatMap(({ path }) =>
    listAt(value, [...path, 'pads']).flatMap((id, index): Finding[] => {
      if (typeof id !== 'string' || pads.includes(id)) return [];
      const at = [...path, 'pads', index];
      const all = `use one of: ${pads.join(', ')}`;
      if (idsOf('corridors').includes(id)) {
        const fix = `remove it, because every robot may use every corridor (pads: ${pads.join(', ')})`;
        return [{ path: at, what: `${id} is a corridor, not a pad`, fix }];
      }
      // Short ids such as p1 and p2 are all equally near.
      const near = id.length > 3 ? nearest(id, pads) : null;
      const fix = near === null ? all : `did you mean '${near}'?`;
      return [{ path: at, what: `unknown pad '${id}'`, fix }];
    }),
  );
}

/** Only a warning, because the robots for such a pad may be added later. */
function unusedPads(value: unknown): Finding[] {
  const lists = membersAt(value, 'robots').map(({ member }) => valueAt(member, ['pads']));
  return membersAt(value, 'pads').flatMap(({ member, path }): Finding[] => {
    const id = valueAt(member, ['id']);
    if (lists.some((list) => !Array.isArray(list) || list.includes(id))) return [];
    const fix = `add ${id} to the pads list of each robot that can charge on it`;
    return [{ path: [...path, 'id'], what: `no robot can use pad ${id}`, fix }];
  });
}

function robotLayers(value: unknown): Path[] {
  return membersAt(value, 'robots').map(({ path }): Path => [...path, 'charging']);
}

/** Empty unless the whole schedule matches its schema. */
function windowsOf(value: unknown): { path: Path; window: ScheduleWindow }[] {
  if (!scheduleSchema.safeParse(valueAt(value, SCHEDULE)).success) return [];
  return (listAt(value, SCHEDULE) as ScheduleWindow[])
    .map((window, index) => ({ path: [...SCHEDULE, index], window }))
    .filter(({ window }) => window.from && window.to);
}

/** Each combination of windows that is active at some time of the week. */
function periodsOf(value: unknown): Path[][] {
  const windows = windowsOf(value);
  const schedule = windows.map(({ window }) => window);
  const periods = new Map<string, Path[]>();
  for (let minute = 0; minute < MINUTES_PER_WEEK;) {
    const active = windows.filter(({ window }) => overridesAt([window], minute) !== null);
    const paths = active.map(({ path }) => path);
    periods.set(paths.join(), paths);
    minute += minutesUntilChange(schedule, minute) ?? MINUTES_PER_WEEK;
  }
  return [...periods.values()];
}

function isWindow(layer: Path): boolean {
  return layer[1] === 'schedule';
}

function levelAt(value: unknown, layer: Path, key: Level): number | undefined {
  const level = valueAt(value, [...layer, key]);
  return Number.isFinite(level) ? (level as number) : undefined;
}

function listAt(value: unknown, path: Path): readonly unknown[] {
  const list = valueAt(value, path);
  return Array.isArray(list) ? list : [];
}
