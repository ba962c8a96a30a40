/** `ids: r1..50`: one entry of the swarm file for fifty members that differ only in their ids. */

import type { Finding } from '../settings/finding.ts';
import { describe, isMapping, type Path } from '../settings/path.ts';

/**
 * Above the limit of a zone, so that its error can report the count, but a typo cannot create a
 * million members.
 */
const MAX_IDS = 1000;

const HINT = 'use the first ID and the last number, for example r1..50';

interface ExpandedIds {
  readonly list: readonly unknown[];
  /** For each entry of `list`, the index of the written entry that it came from. */
  readonly written: readonly number[];
  readonly findings: readonly Finding[];
}

/** Expands ranges to one entry per member. `path` is the list's path in the file. */
export function expandIds(list: readonly unknown[], path: Path): ExpandedIds {
  const findings: Finding[] = [];
  const refuse = (index: number, what: string, fix: string): [] => {
    findings.push({ path: [...path, index, 'ids'], what, fix });
    return [];
  };
  const entries = list.map((entry, index) => {
    if (!isMapping(entry) || entry.ids === undefined) return [entry];
    const { ids, ...rest } = entry;
    if ('id' in rest)
      return refuse(index, 'id and ids cannot be used together', 'remove one of them');
    if ('rank' in rest)
      return refuse(
        index,
        'all robots in this range would have the same rank',
        'remove rank, or list the robots individually',
      );
    if ('name' in rest)
      return refuse(
        index,
        'all members in this range would have the same name',
        'remove name, or list the members individually',
      );
    const range = rangeOf(ids);
    if (range === null) return refuse(index, `ids must be a range, but is ${describe(ids)}`, HINT);
    if (range.length > MAX_IDS)
      return refuse(index, `the range '${String(ids)}' has too many members`, HINT);
    return range.map((id) => ({ id, ...structuredClone(rest) }));
  });
  return {
    list: entries.flat(),
    written: entries.flatMap((made, index) => made.map(() => index)),
    findings,
  };
}

/** Expands `r01..12` to r01 to r12, or returns null. Yields at most one id more than the limit. */
function rangeOf(ids: unknown): string[] | null {
  const match = typeof ids === 'string' ? /^(.*?)(\d{1,9})\.\.(\d{1,9})$/.exec(ids) : null;
  if (match === null) return null;
  const [, name, first, last] = match as unknown as [string, string, string, string];
  const count = Number(last) - Number(first) + 1;
  if (count < 1) return null;
  return Array.from(
    { length: Math.min(count, MAX_IDS + 1) },
    (_, index) => `${name}${String(Number(first) + index).padStart(first.length, '0')}`,
  );
}
