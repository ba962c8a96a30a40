/** Makes the swarm's members match the swarm file, before and after boards are flashed. */

import { MEMBERS_LOCK, type SwarmConfig } from '../../../firmware/config/index.ts';
import { ConfigError } from '../../../firmware/index.ts';
import { confirmMembers, type MembersReview } from '../../members/adopt-plans.ts';
import { askSwarm } from '../../members/ask-swarm.ts';
import { type ReachedBoard, requireAcceptedByBoards } from '../../members/new-swarm.ts';
import { type MembersPlan, planForBoards } from '../../members/plan.ts';
import { failureText, isUnconfirmed, reconcileMembers } from '../../members/reconcile.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import { FlashError, unlessInterrupted } from '../../shell/flash-error.ts';
import { hasState, readInstalled } from '../board/installed-board.ts';
import type { FlashRun } from '../context.ts';
import { SWARM_FILE } from '../etc/etc-files.ts';

/** Changes nothing. Rejects with a ConfigError if the edit requires a new swarm. */
export async function surveyMembers(
  { options, signal }: FlashRun,
  zones: readonly SwarmConfig[],
  shells: readonly BoardShell[],
): Promise<MembersPlan[]> {
  const boards: ReachedBoard[] = [];
  for (const shell of shells)
    boards.push({
      swarmFile: await readInstalled(shell, SWARM_FILE),
      lock: await readInstalled(shell, MEMBERS_LOCK),
      hasState: () => hasState(shell),
    });
  const isPartial = !options.all || (options.without ?? []).length > 0;
  const planning = zones.map(async (zone) => {
    const context = { answer: await askSwarm(zone, { isPartial }), isPartial };
    await requireAcceptedByBoards(zone, boards, context);
    return planForBoards(zone, boards, context);
  });
  return unlessInterrupted(Promise.all(planning), signal);
}

/** Prints the changes, and rejects unless the removals are confirmed. A dry run does not ask. */
export async function confirmRemovals(
  { options, reporter, confirm, signal }: FlashRun,
  review: MembersReview,
): Promise<void> {
  if (!options.dryRun)
    return unlessInterrupted(confirmMembers(review, confirm, reporter.log), signal);
  for (const line of review.lines) reporter.log(line);
}

/**
 * Adds, removes and repairs members. The boards are flashed by now, so a problem is a warning, unless
 * a repair is unconfirmed, or `--all --yes` has left robots unable to charge.
 */
export async function updateMembers(
  { options, reporter, confirm, signal }: FlashRun,
  zone: SwarmConfig,
  started: readonly string[],
): Promise<void> {
  const request = { started, confirm, say: reporter.log };
  try {
    const result = await unlessInterrupted(reconcileMembers(zone, request), signal);
    const { problems, stranded } = result;
    const isWhole = options.all && options.yes && !options.without?.length;
    if (isUnconfirmed(result) || (stranded.length > 0 && isWhole))
      throw new FlashError('time-out', `the boards are flashed, but ${failureText(result)}`);
    if (stranded.length > 0) reporter.warn(failureText(result));
    else for (const { text } of problems) reporter.warn(text);
  } catch (error) {
    // Flashing does not need this computer's own broker password.
    if (!(error instanceof ConfigError)) throw error;
    reporter.warn(`cannot check the members: ${error.message}`);
  }
}
