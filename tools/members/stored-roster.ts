/** Finds the newest changed roster in the state files of the members on this machine. */
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { storedStates } from '../../firmware/member/index.ts';
import {
  type CommittedChange,
  type RobotEntry,
  robotAt,
  robotMembers,
  rosterAfter,
} from '../../src/protocol/index.ts';

interface StoredRoster {
  /** The member whose state file holds this roster. */
  readonly by: string;
  readonly version: number;
  readonly robots: readonly RobotEntry[];
  /** Differences from the swarm file, as messages. */
  readonly differences: readonly string[];
}

/** Null if no state file records a roster change. */
export function storedRoster(config: SwarmConfig): StoredRoster | null {
  const { roster } = config;
  let newest: { readonly by: string; readonly changes: readonly CommittedChange[] } | null = null;
  for (const [id, { changes = [] }] of storedStates(config)) {
    if (changes.length > (newest?.changes.length ?? 0)) newest = { by: id, changes };
  }
  if (newest === null) return null;
  const after = rosterAfter(roster, newest.changes);
  const robots = robotMembers(after).map((robot) => robotAt(after, robot)!);
  const before = new Map(roster.robots.map(({ id, rank }) => [id, rank]));
  const now = new Map(robots.map(({ id, rank }) => [id, rank]));
  const differences = [
    ...[...now].filter(([id]) => !before.has(id)).map(([id]) => `${id} was added`),
    ...[...before].filter(([id]) => !now.has(id)).map(([id]) => `${id} was removed`),
    ...[...now]
      .filter(([id, rank]) => before.has(id) && before.get(id) !== rank)
      .map(([id, rank]) => `${id} has rank ${rank}`),
  ];
  return { by: newest.by, version: newest.changes.length, robots, differences };
}
