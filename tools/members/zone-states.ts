/** What the published states of a zone's robots say about its members. */

import type { Roster, Standing } from '../../src/protocol/index.ts';
import type { RosterStatus } from '../../src/roles/index.ts';

/** The part of a robot's published state that is needed here (src/roles/describe.ts). */
export interface ShownState {
  readonly leader: string | null;
  readonly epoch: number;
  readonly standing?: Standing;
  readonly member?: false;
  readonly pendingChange?: number;
  /** Absent while the roster has never changed. */
  readonly roster?: RosterStatus;
}

/** By id, for the robots that are not known to be offline. */
export type ZoneStates = ReadonlyMap<string, ShownState>;

/** Robots that return after their removal may have elected one of their own before they knew of it. */
export function leaderOf(states: ZoneStates): string | null {
  const all = [...states.values()].filter(
    ({ leader }) => leader !== null && states.get(leader)?.member !== false,
  );
  return all.toSorted((a, b) => b.epoch - a.epoch)[0]?.leader ?? null;
}

/** `first` is the configured roster. */
export function newestRoster(states: ZoneStates, first: Roster): RosterStatus {
  const known = [...states.values()].flatMap(({ roster }) => roster ?? []);
  const robots = Object.fromEntries(first.robots.map(({ id, rank }) => [id, rank]));
  return known.toSorted((a, b) => b.version - a.version)[0] ?? { version: 0, robots };
}
