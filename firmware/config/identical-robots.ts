/**
 * `robots: 12`: a count instead of a list, for identical robots. Each robot draws one of the slots
 * robot-1, robot-2, ... at its first start, and keeps it (docs/reference/large-sites.md).
 *
 * The count is expanded to a list before validation, so all other code handles only lists.
 */

import * as z from 'zod';
import { MAX_ROBOTS } from '../../src/protocol/index.ts';
import type { Finding } from '../settings/finding.ts';
import { isMapping, type Path, valueAt } from '../settings/path.ts';
import { described } from '../settings/schema-kit.ts';
import { IDENTICAL_ID } from '../settings/shared-id.ts';

const count = described(
  z.int().min(1).max(MAX_ROBOTS),
  'The number of slots for identical robots.',
  12,
);

/** The schema of `robots:`: a list of `robot`, or a count. */
export function robotsEntry<Robot extends z.ZodType, Board extends z.ZodType>(
  robot: Robot,
  board: Board,
) {
  const list = z.array(robot).min(1).max(MAX_ROBOTS);
  const long = z
    .strictObject({ count, board })
    .meta({ examples: [{ count: 12, board: 'virtual' }] });
  return described(
    z.union([list, count, long]),
    'The robots of the zone, listed in the same order on every member. For identical robots, specify the number of slots instead.',
    [{ id: 'r1', rank: 1, board: 'virtual' }],
  );
}

interface ExpandedRobots {
  /** The swarm file, with a list of robots. */
  readonly value: Record<string, unknown>;
  /** The robots draw their slots. */
  readonly anonymous: boolean;
}

/** Expands a valid count. Any other value is returned unchanged. */
export function withListedRobots(value: Record<string, unknown>): ExpandedRobots {
  const { robots } = value;
  const given = isMapping(robots) ? robots : { count: robots, board: 'virtual' };
  if (!count.safeParse(given.count).success) return { value, anonymous: false };
  const board = withoutId(given.board);
  const list = Array.from({ length: given.count as number }, (_, slot) => ({
    id: `robot-${slot + 1}`,
    board,
  }));
  return { value: { ...value, robots: list }, anonymous: true };
}

/** Identical robots share a board file and a port name, so `%id` is the same for all. */
function withoutId(board: unknown): unknown {
  if (!isMapping(board)) return board;
  const alike = (part: unknown): unknown => {
    if (Array.isArray(part)) return part.map(alike);
    return typeof part === 'string' ? part.replaceAll('%id', IDENTICAL_ID) : part;
  };
  const pairs = Object.entries(board).map(([key, part]) => [key, alike(part)]);
  return Object.fromEntries(pairs);
}

/** Maps findings about the expanded list back to the count in the file, without duplicates. */
export function asWritten(findings: readonly Finding[], value: unknown): Finding[] {
  const written = (path: Path): Path => {
    if (path[0] !== 'robots' || typeof path[1] !== 'number') return path;
    return isMapping(valueAt(value, ['robots'])) ? ['robots', ...path.slice(2)] : ['robots'];
  };
  const unique = new Map<string, Finding>();
  for (const finding of findings) {
    const { also, what, fix } = finding;
    const path = written(finding.path);
    const changed = { ...finding, path, ...(also && { also: also.map(written) }) };
    unique.getOrInsert(`${path.join('.')} ${what} ${fix}`, changed);
  }
  return [...unique.values()];
}
