/**
 * What proceeds without the owner's confirmation. Releases up to 0.3.0 let a robot with a new ID
 * charge without asking, so scripts can rely on that wherever it cannot endanger a pad.
 */
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { storedStates } from '../../firmware/member/index.ts';
import { allRobots, type Roster, robotsAccept } from '../../src/protocol/index.ts';
import type { Confirm } from './ask-leader.ts';
import { listedVoters } from './differences.ts';
import { localLock, type MembersPlan } from './plan.ts';
import type { Repair } from './repair.ts';

/** Answers yes with a warning if the owner cannot be asked and `isSafe` holds. */
export function assumingConsent(
  confirm: Confirm,
  isSafe: () => boolean,
  say: (line: string) => void,
): Confirm {
  return async (statement, condition) => {
    const consent = await confirm(statement, condition);
    if (consent !== 'unasked' || !isSafe()) return consent;
    say(`warning: ${statement}. Continuing without --yes, so that the robots can charge`);
    return 'yes';
  };
}

/** Whether new robots replace so many others on this machine that those must stop counting. */
export function replacesLocalRobots({ config, lock, removed }: MembersPlan): boolean {
  const robots = lock.members.filter(({ kind }) => kind === 'robot');
  const gone = robots.filter(({ id }) => removed.includes(id)).map(({ id }) => id);
  const listed = robots.filter(({ unlisted }) => !unlisted).map(({ id }) => id);
  const isHere = (id: string): boolean => storedStates(config, undefined, [id]).has(id);
  return (
    !lock.deployed &&
    gone.length >= listed.length &&
    gone.every(isHere) &&
    // Otherwise the owner has only deleted lines.
    robots.some(({ id, added }) => added && listed.includes(id))
  );
}

/** The robots whose lines are deleted, and which could only run on this machine. */
export function deletedLocalRobots(config: SwarmConfig): string[] {
  if (localLock(config)?.deployed) return [];
  const listed = listedVoters(config.fileRoster ?? config.roster).map(({ id }) => id);
  const deleted = allRobots(config.roster).filter(({ id }) => !listed.includes(id));
  const ids = deleted.map(({ id }) => id);
  return [...storedStates(config, undefined, ids).keys()];
}

/**
 * Whether a repair without deleted robots is safe unconfirmed. Those on this machine (`local`) are
 * known to be off. A controller that alone guards a pad keeps robots apart even if the others are only out of range.
 */
export function isSafeUnconfirmed(
  { order, absent }: Repair,
  roster: Roster,
  local: readonly string[],
): boolean {
  if (absent.length > 0 && absent.every((id) => local.includes(id))) return true;
  return (
    order.how === 'add' &&
    !roster.pads.some(robotsAccept) &&
    allRobots(roster).some(({ id, unlisted }) => unlisted && absent.includes(id))
  );
}
