/**
 * Predicts what a repair or a lockout will ask once the boards are flashed, so that the owner can
 * answer first. A condition that arises later is still asked, because it protects the pads.
 */

import type { SwarmConfig, ZoneLock } from '../../../firmware/config/index.ts';
import type { Question } from '../../cli/questions.ts';
import { newestRoster, type Witnesses, type ZoneStates } from '../../client/zone-states.ts';
import { listedVoters, nextChange, wantedOf } from '../../members/differences.ts';
import { repairFor } from '../../members/repair.ts';
import { type BoardSurvey, replacedMembers } from '../board/board-plan.ts';
import { lockoutQuestion } from './lock-out.ts';

/** A zone with its planned numbering, and what its members report before the first change. */
export interface RunningZone {
  readonly config: SwarmConfig;
  readonly lock: ZoneLock;
  readonly states: ZoneStates;
  readonly witnesses?: Witnesses | undefined;
}

export interface KeptState {
  /** The member was uninstalled from this board, which still has its state. */
  readonly hasKeptState?: boolean;
}

export function foreseeQuestions(
  { config: { roster }, lock, states, witnesses }: RunningZone,
  boards: readonly (Pick<BoardSurvey, 'id' | 'facts'> & KeptState)[],
  { locksOut }: { readonly locksOut: boolean },
): Question[] {
  if (states.size === 0) return [];
  const newest = newestRoster(states, roster);
  const replaced = replacedMembers(boards);
  const after = new Map([...states].filter(([id]) => !replaced.includes(id)));
  for (const { id, facts, hasKeptState } of boards) {
    if (!listedVoters(roster).some((robot) => robot.id === id)) continue;
    const isSameCard = facts.id === id || hasKeptState;
    const standing = isSameCard ? (states.get(id)?.standing ?? 'member') : 'outsider';
    after.set(id, { leader: null, epoch: 0, ...states.get(id), standing });
  }
  const wanted = wantedOf(roster, lock);
  const order = nextChange(wanted, after);
  const repair = order && repairFor(order, after, roster, witnesses);
  const unaware = wanted.leaving.filter(
    (id) => Object.hasOwn(newest.robots, id) && !states.has(id) && !replaced.includes(id),
  );
  return [
    repair?.refusal === null ? repair.question : null,
    locksOut ? lockoutQuestion(roster, unaware) : null,
  ].filter((question) => question !== null);
}
