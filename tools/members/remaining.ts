/** Explains how a zone still differs from its swarm file once no further change is possible. */
import { commandFor } from '../../firmware/index.ts';
import { hasController, listedPads, majority } from '../../src/protocol/index.ts';
import { newestRoster, type ZoneStates } from '../client/zone-states.ts';
import { changeLine, differences, listedVoters, type Wanted } from './differences.ts';
import { temporaryRank, withOtherRank } from './ranks.ts';

export interface MemberProblem {
  readonly code: 'failed' | 'not-running' | 'removed' | 'other-rank' | 'unconfirmed';
  /** The member that the fix applies to, if there is one. */
  readonly id?: string;
  /** Includes the fix. */
  readonly text: string;
}

export function remainingProblems(wanted: Wanted, states: ZoneStates): MemberProblem[] {
  const { roster, leaving } = wanted;
  const { robots: ranks } = newestRoster(states, roster);
  const listed = listedVoters(roster);
  const orders = differences(wanted, states);
  const isPlanned = ({ id }: { readonly id: string }): boolean =>
    orders.some((order) => order.id === id);
  const off = listed.filter(({ id }) => !states.has(id));
  const removed = listed.filter(
    (robot) => states.has(robot.id) && !Object.hasOwn(ranks, robot.id) && !isPlanned(robot),
  );
  const kept = Object.keys(ranks).filter(
    (id) => !listed.some((robot) => robot.id === id) && !leaving.includes(id),
  );
  const problems: MemberProblem[] = [
    ...off.flatMap(({ id }): MemberProblem | [] => {
      const text = `${id} is not running; start it, and run this command again`;
      // It may be the only robot that knows of the removal, which would then take effect again.
      if (wanted.returning.length > 0)
        return {
          code: 'not-running',
          id,
          text: `cannot finish bringing back ${wanted.returning.join(', ')}: ${text}`,
        };
      // Without a running member, any listed robot can make the changes possible.
      const order = orders.find((one) => one.how === 'add' && one.id === id);
      const blocked = order ?? (off.length === listed.length ? orders[0] : undefined);
      if (!blocked) return [];
      return { code: 'not-running', id, text: `cannot ${changeLine(blocked, roster)}: ${text}` };
    }),
    ...removed.map(({ id, rank }): MemberProblem => {
      const isTaken = Object.values(ranks).includes(rank);
      const fix = `${commandFor('member add', id)}${isTaken ? ` ${temporaryRank(listed, ranks)}` : ''}`;
      const text = `${id} was removed from the swarm, but has a line in the swarm file; delete the line, or bring it back with: ${fix}`;
      return { code: 'removed', id, text };
    }),
    ...withOtherRank(listed, ranks)
      .filter((robot) => !isPlanned(robot))
      .map(({ id, rank }): MemberProblem => {
        const text = `${id} has rank ${ranks[id]} in the swarm, but ${rank} in the swarm file; correct its line, or run: ${commandFor('member rank', id)} ${rank}`;
        return { code: 'other-rank', id, text };
      }),
  ];
  if (kept.length > 0 && lacksMajority(wanted, states))
    problems.push({
      code: 'unconfirmed',
      text: `too few robots can vote while ${kept.join(', ')} still ${kept.length > 1 ? 'count' : 'counts'}; confirm the removal with --yes, or restore the deleted lines`,
    });
  return problems;
}

/** The running robots that could not charge even if all listed members were running. */
export function strandedRobots(wanted: Wanted, states: ZoneStates): string[] {
  const { roster } = wanted;
  const { retired = [] } = newestRoster(states, roster);
  const orders = differences(wanted, states);
  const hasPad = listedPads(roster).some(
    (pad) =>
      !pad.corridor &&
      !retired.includes(pad.id) &&
      (hasController(pad) || !lacksMajority(wanted, states)),
  );
  const isUnadded = (id: string): boolean =>
    orders.some((order) => order.how === 'add' && order.id === id);
  return listedVoters(roster)
    .map(({ id }) => id)
    .filter((id) => states.has(id) && (!hasPad || isUnadded(id)));
}

/** A listed robot that does not run yet is expected to vote. */
function lacksMajority({ roster }: Wanted, states: ZoneStates): boolean {
  const members = Object.keys(newestRoster(states, roster).robots);
  const voters = members.filter((id) =>
    states.has(id)
      ? states.get(id)!.standing !== 'outsider'
      : listedVoters(roster).some((robot) => robot.id === id),
  );
  return voters.length < majority(members.length);
}
