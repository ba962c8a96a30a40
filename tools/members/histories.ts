/** Compares the histories that members publish, and plans a join (docs/protocol.md, "Forks"). */
import { swarmCommand } from '../../firmware/index.ts';
import { listedPads, listedRobots, type Roster } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import {
  joinEpochOf,
  type NamedRoster,
  NO_WITNESSES,
  newestRoster,
  rosterOf,
  type ShownState,
  type ZoneStates,
} from '../client/zone-states.ts';

/**
 * A state names only its whole history, so `earlier` and `later` may hide a conflict. A `superseded`
 * history lacks the last join, and its member adopts the joined one without an operator.
 */
export type Relation = 'same' | 'earlier' | 'superseded' | 'later' | 'conflicting';

export interface Disagreement {
  /** False if a member only lags behind, which does not prevent other changes. */
  readonly isFork: boolean;
  /** What is wrong if the members do not settle it themselves, and the fix. */
  readonly text: string;
}

export const JOIN_LINE = 'make the robots agree on who belongs to the swarm';
const reconcile = (): string => `run ${swarmCommand('flash', '--all')} or ${swarmCommand('up')}`;
export const forkedText = (): string =>
  `the robots disagree about who belongs to the swarm; switch them all on, and ${reconcile()}`;

/** How the history behind `other` relates to that behind `own`. */
export function relationTo(own: NamedRoster, other: NamedRoster | undefined): Relation {
  if (other === undefined) return own.version === 0 ? 'same' : 'earlier';
  if (own.version === 0) return 'later';
  const areNamed = own.history !== undefined && other.history !== undefined;
  const joinLead = areNamed ? joinEpochOf(other) - joinEpochOf(own) : 0;
  if (areNamed && own.history === other.history) return 'same';
  if (joinLead !== 0) return joinLead > 0 ? 'later' : 'superseded';
  const lead = other.version - own.version;
  // Each change adds or removes at most one member.
  const distance =
    countDifferent(Object.keys(own.robots), Object.keys(other.robots)) +
    countDifferent(own.retired ?? [], other.retired ?? []);
  if (distance > Math.abs(lead) || (areNamed && lead === 0)) return 'conflicting';
  if (lead === 0) return 'same';
  return lead > 0 ? 'later' : 'earlier';
}

/** Whether the member knows a change that `own` lacks, and would not give it up. */
export function knowsMore(own: NamedRoster, { roster }: ShownState): boolean {
  return ['later', 'conflicting'].includes(relationTo(own, roster));
}

/** The command that ends a fork; null without one, or while no running robot can end it. */
export function joinOrder(
  states: ZoneStates,
  file: Roster,
  controllers: ZoneStates = NO_WITNESSES.controllers,
): MemberOrder | null {
  const running = [...states.values(), ...controllers.values()];
  const lastJoin = Math.max(...running.map(({ roster }) => joinEpochOf(roster)));
  const candidates = [...states]
    .filter(([id, { forked }]) => forked && !isVisitor(file, id))
    .map(([id, state]) => ({ id, state, roster: rosterOf(state, file) }))
    .filter(({ roster }) => joinEpochOf(roster) === lastJoin)
    // Another join would not help a member that has yet to adopt the last one.
    .filter(({ roster }) =>
      running.every((other) => relationTo(roster, other.roster) !== 'superseded'),
    );
  const isIn = ({ id, roster }: (typeof candidates)[number]): number =>
    Number(Object.hasOwn(roster.robots, id));
  const [best] = candidates.sort(
    (a, b) =>
      isIn(b) - isIn(a) ||
      // A new SD card has no history yet, and a join on it would discard both sides.
      Math.sign(b.roster.version) - Math.sign(a.roster.version) ||
      changesToMatch(a.roster, file) - changesToMatch(b.roster, file) ||
      b.roster.version - a.roster.version ||
      Number(b.state.standing === 'member') - Number(a.state.standing === 'member') ||
      (a.id < b.id ? -1 : 1),
  );
  return best ? { how: 'join', id: best.id, repairs: best.roster.version } : null;
}

/** Null if all running members have one history, and none of them hears another. */
export function disagreementOf(
  states: ZoneStates,
  file: Roster,
  controllers: ZoneStates = NO_WITNESSES.controllers,
): Disagreement | null {
  const running = new Map([...states, ...controllers]);
  const newest = newestRoster(running, file);
  const idsWhere = (test: (state: ShownState) => boolean): string[] =>
    [...running].flatMap(([id, state]) => (test(state) ? id : [])).sort();
  const differing = idsWhere(({ roster }) => relationTo(newest, roster) !== 'same');
  const isHeard = idsWhere(({ forked }) => forked === true).length > 0;
  if (differing.length === 0 && !isHeard) return null;
  // A deleted line must get rid of a member, even if a broker still shows it as online.
  const listed = [...running].flatMap(([id, { roster }]) => (isListed(file, id) && roster) || []);
  const isFork =
    isHeard ||
    listed.some((own) =>
      listed.some((other) => ['conflicting', 'superseded'].includes(relationTo(own, other))),
    );
  if (differing.length === 0) return { isFork, text: forkedText() };
  const agreeing = idsWhere(({ roster }) => relationTo(newest, roster) === 'same');
  const fix = `check that they are switched on and within range of each other, and ${reconcile()} again`;
  const sides = `${differing.join(', ')} and ${agreeing.join(', ')}`;
  return { isFork, text: `${sides} disagree about who belongs to the swarm; ${fix}` };
}

/** The listed members that were out at the last join. Only one side of the fork removed them. */
export function returningAfterJoin({ join }: NamedRoster, file: Roster): string[] {
  return (join?.out ?? []).filter((id) => isListed(file, id));
}

export function isListed(file: Roster, id: string): boolean {
  return [...listedRobots(file), ...listedPads(file)].some((entry) => entry.id === id);
}

function isVisitor(file: Roster, id: string): boolean {
  return listedRobots(file).some((robot) => robot.id === id && robot.visitor);
}

function changesToMatch({ robots, retired = [] }: NamedRoster, file: Roster): number {
  const wanted = listedRobots(file).flatMap(({ id, visitor }) => (visitor ? [] : id));
  const deleted = file.pads.flatMap(({ id, unlisted }) => (unlisted ? id : []));
  return countDifferent(Object.keys(robots), wanted) + countDifferent(retired, deleted);
}

function countDifferent(one: readonly string[], other: readonly string[]): number {
  return [...one, ...other].filter((id) => one.includes(id) !== other.includes(id)).length;
}
