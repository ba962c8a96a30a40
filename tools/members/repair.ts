/** Decides whether a change must be forced, and on what condition (docs/protocol.md, "Repair"). */
import { swarmCommand } from '../../firmware/index.ts';
import { majority, type Roster, robotsAccept } from '../../src/protocol/index.ts';
import type { MemberOrder } from '../../src/roles/index.ts';
import type { Question } from '../cli/questions.ts';
import {
  NO_WITNESSES,
  newestRoster,
  type Witnesses,
  type ZoneStates,
} from '../client/zone-states.ts';
import { isListed, knowsMore, relationTo } from './histories.ts';

export interface Repair {
  /** The robot that makes the change; null until all running robots have the newest roster. */
  readonly by: string | null;
  readonly order: MemberOrder;
  /** The members that do not run. */
  readonly absent: readonly string[];
  /** What the owner must confirm; null if the repair is safe in any case. */
  readonly question: Question | null;
  /** Why the repair is known to fork the swarm, and the fix. No consent overrides it. */
  readonly refusal: string | null;
}

/** Null if enough robots can vote on the change. */
export function repairFor(
  order: MemberOrder,
  states: ZoneStates,
  first: Roster,
  { controllers, offline }: Witnesses = NO_WITNESSES,
): Repair | null {
  const { how, id } = order;
  if (how === 'join') return null;
  const newest = newestRoster(states, first);
  const members = Object.keys(newest.robots);
  const absent = members.filter((robot) => !states.has(robot));
  const blank = members.filter((robot) => (states.get(robot)?.standing ?? 'member') !== 'member');
  const voters = members.filter((robot) => !absent.includes(robot) && !blank.includes(robot));
  const isMajority = (of: readonly string[]): boolean =>
    voters.filter((robot) => of.includes(robot)).length >= majority(of.length);
  const remaining = members.filter((robot) => how !== 'remove' || robot !== id);
  const pendingOf = (robot: string): number => states.get(robot)!.pendingChange ?? 0;
  const running = [...states.keys()].filter((robot) => robot === id || members.includes(robot));
  if (running.length === 0 || remaining.length === 0) return null;
  // A pending change comes first. It may add a robot that is off by now, or remove a voter.
  const mayBeStuck =
    voters.some((robot) => pendingOf(robot) > 0) && voters.length < majority(members.length + 1);
  if (isMajority(members) && isMajority(remaining) && !mayBeStuck) return null;
  if (how === 'replace' && voters.includes(id) && !mayBeStuck) return null;

  const isCurrent = running.every(
    (robot) => relationTo(newest, states.get(robot)!.roster) === 'same',
  );
  // A robot refuses to remove another one that it hears, so a running robot removes itself.
  const isLeaving = (robot: string): boolean => how === 'remove' && robot === id;
  const [by] = running.sort(
    (a, b) =>
      pendingOf(b) - pendingOf(a) ||
      Number(isLeaving(b)) - Number(isLeaving(a)) ||
      Number(voters.includes(b)) - Number(voters.includes(a)) ||
      // A robot whose line is deleted checks ranks against its earlier file.
      Number(isListed(first, b)) - Number(isListed(first, a)) ||
      (a < b ? -1 : 1),
  );
  const informed = [...new Map([...offline, ...controllers, ...states])]
    .flatMap(([member, state]) => (knowsMore(newest, state) ? member : []))
    .sort();
  const listed = informed.filter((member) => isListed(first, member));
  const deleted = informed.filter((member) => !listed.includes(member));
  const robotsGuard = first.pads.some(robotsAccept);
  return {
    by: isCurrent && listed.length === 0 ? by! : null,
    order: { ...order, repairs: newest.version },
    absent,
    question: repairQuestion(
      order,
      [...new Set([...absent, ...deleted])],
      robotsGuard ? blank : [],
      deleted,
    ),
    refusal: listed.length > 0 ? refusalOf(listed, by!) : null,
  };
}

/** Each part is something that the owner can see on the robots. */
export function repairQuestion(
  { how, id }: Pick<MemberOrder, 'how' | 'id'>,
  missing: readonly string[],
  newCards: readonly string[] = [],
  informed: readonly string[] = [],
): Question | null {
  const parts: string[] = [];
  if (missing.length > 0)
    parts.push(
      `${missing.join(', ')} must be switched off, not just out of range, and may be switched on again only within range of the running robots`,
    );
  for (const robot of newCards)
    parts.push(`the old SD card of ${robot} must be out of every robot, and erased`);
  if (informed.length > 0)
    parts.push(`changes to the members known only to ${informed.join(', ')} will be lost`);
  if (parts.length === 0) return null;
  return {
    statement: `too few robots can agree to ${how} ${id}. To do it anyway, ${parts.join('; ')}`,
    facts: { switchedOff: missing.toSorted(), erased: newCards.toSorted() },
  };
}

function refusalOf(informed: readonly string[], by: string): string {
  const ids = informed.join(', ');
  return `${by} has missed a change to the members that is stored on ${ids}, so this would split the swarm. Switch on ${ids} within range of ${by}, and try again. If a member is gone for good, delete its line from the swarm file, and run ${swarmCommand('flash', '--all')} or ${swarmCommand('up')}`;
}
