/**
 * Filters, sorts and paginates the robot table.
 *
 * This is the only work that grows with the number of robots that are not shown, which may be
 * 2,000. It therefore runs when a control changes and about once a second, not on every delta; that
 * also keeps rows from jumping. It returns ids, and each row looks up its own robot.
 */

import { compareIds } from '../../view/format.ts';
import { type NameOf, namesOf, type RobotStatus, statusOf } from '../../view/members.ts';
import { outdatedMembers } from '../../view/outdated.ts';
import type { RobotView, SwarmView } from '../../view/view.ts';

/** What each column sorts by. */
const SORT_KEYS = {
  id: ({ id, name }) => name ?? id,
  zone: ({ zone }) => zone,
  phase: statusOf,
  battery: ({ battery }) => battery,
  place: ({ wait }) => (wait === null ? null : (wait.place ?? Number.MAX_SAFE_INTEGER)),
  // Negated, so that a longer wait sorts higher.
  wait: ({ wait }) => (wait?.sinceMs == null ? null : -wait.sinceMs),
  expected: ({ wait }) => wait?.expectedMs ?? null,
  software: ({ software }) => software?.version ?? null,
} satisfies Record<string, (robot: RobotView) => number | string | null>;
export type RobotColumn = keyof typeof SORT_KEYS;

export interface Sorting {
  readonly by: RobotColumn;
  readonly descending: boolean;
}

export interface RobotFilter {
  /** Null means all zones. */
  readonly zone: string | null;
  readonly phase: string | null;
  readonly text: string;
}

export const NO_FILTER: RobotFilter = { zone: null, phase: null, text: '' };

export function orderRobots(
  view: SwarmView,
  filter: RobotFilter,
  sorting: Sorting,
): readonly string[] {
  const text = filter.text.trim().toLowerCase();
  const found = Object.values(view.robots).filter(
    (robot) =>
      (filter.zone === null || robot.zone === filter.zone) &&
      (filter.phase === null || (statusOf(robot) ?? 'unknown') === filter.phase) &&
      (text === '' ||
        (text === 'outdated' && outdatedMembers(view).has(robot.id)) ||
        searchTermsOf(robot, namesOf(view)).some((word) => word.toLowerCase().includes(text))),
  );
  const sign = sorting.descending ? -1 : 1;
  const rows = found.map((robot) => ({ id: robot.id, key: SORT_KEYS[sorting.by](robot) }));
  rows.sort((a, b) => {
    // Unknown values sort last in both directions.
    if (a.key === null || b.key === null) {
      if (a.key !== b.key) return a.key === null ? 1 : -1;
      return compareIds(a.id, b.id);
    }
    const order =
      typeof a.key === 'number' && typeof b.key === 'number'
        ? a.key - b.key
        : compareIds(String(a.key), String(b.key));
    return order !== 0 ? sign * order : compareIds(a.id, b.id);
  });
  return rows.map((row) => row.id);
}

function searchTermsOf(robot: RobotView, nameOf: NameOf): string[] {
  const { id, pad, wait, fault, alarms = [], via } = robot;
  const reasons = alarms.map(({ reason }) => reason);
  const ids = [id, pad, wait?.pad, via].filter((word) => typeof word === 'string');
  return [...ids, ...ids.map(nameOf), fault ?? '', ...reasons];
}

/** The number of a zone's robots in each phase, in the order of the charging cycle. */
export function countPhases(
  view: SwarmView,
  zone: string | null,
): readonly (readonly [string, number])[] {
  const counts = new Map<string, number>();
  for (const robot of Object.values(view.robots)) {
    if (zone !== null && robot.zone !== zone) continue;
    const phase = statusOf(robot) ?? 'unknown';
    counts.set(phase, (counts.get(phase) ?? 0) + 1);
  }
  const rank = (phase: string) => {
    const at = PHASES.indexOf(phase);
    return at < 0 ? PHASES.length : at;
  };
  return [...counts].sort(([a], [b]) => rank(a) - rank(b) || compareIds(a, b));
}

const PHASES: readonly string[] = [
  'working',
  'requesting',
  'waiting',
  'approaching',
  'charging',
  'docked',
  'standby',
  'leaving',
  'parked',
  'stranded',
  'cable',
  'starting',
  'fault',
] satisfies RobotStatus[];

export interface PageOf<T> {
  readonly items: readonly T[];
  /** Zero-based, and clamped to the last page. */
  readonly page: number;
  readonly pages: number;
  readonly count: number;
  /** The zero-based index of the page's first item. */
  readonly first: number;
}

export function pageOf<T>(all: readonly T[], page: number, perPage: number): PageOf<T> {
  const pages = Math.max(1, Math.ceil(all.length / perPage));
  const shown = Math.min(Math.max(0, page), pages - 1);
  const first = shown * perPage;
  return {
    items: all.slice(first, first + perPage),
    page: shown,
    pages,
    count: all.length,
    first,
  };
}
