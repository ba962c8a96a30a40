/** Makes the swarm's members match the swarm file, before and after boards are flashed. */

import { addAbortListener } from 'node:events';
import { MEMBERS_LOCK, type SwarmConfig } from '../../../firmware/config/index.ts';
import { ConfigError } from '../../../firmware/index.ts';
import type { BoardShell } from '../../../tools/flash/board-shell.ts';
import { SWARM_FILE } from '../../../tools/flash/etc-files.ts';
import { FlashError } from '../../../tools/flash/flash-error.ts';
import { readInstalled } from '../../../tools/flash/installed-board.ts';
import { adoptPlans, planLines } from '../../../tools/members/adopt-plans.ts';
import { askSwarm } from '../../../tools/members/ask-swarm.ts';
import { type BoardFiles, planForBoards } from '../../../tools/members/plan.ts';
import { failureText, reconcileMembers } from '../../../tools/members/reconcile.ts';
import { confirmation } from '../../terminal/confirm.ts';
import type { FlashCommand } from './command.ts';
import type { FlashReporter } from './reporter.ts';

export interface FlashRun {
  readonly command: FlashCommand;
  readonly reporter: FlashReporter;
  readonly signal: AbortSignal;
}

/** Prints the changes and records the numbering. Load the swarm file again afterward. */
export async function planMembers(
  { command, reporter, signal }: FlashRun,
  zones: readonly SwarmConfig[],
  shells: readonly BoardShell[],
): Promise<void> {
  const boards: BoardFiles[] = [];
  for (const shell of shells)
    boards.push({
      swarmFile: await readInstalled(shell, SWARM_FILE),
      lock: await readInstalled(shell, MEMBERS_LOCK),
    });
  const isPartial = !command.all || (command.without ?? []).length > 0;
  const planning = zones.map(async (zone) =>
    planForBoards(zone, boards, { answer: await askSwarm(zone, { isPartial }), isPartial }),
  );
  const plans = await unlessInterrupted(Promise.all(planning), signal);
  if (command.dryRun) for (const line of planLines(plans)) reporter.log(line);
  else await unlessInterrupted(adoptPlans(plans, confirmation(command.yes), reporter.log), signal);
}

/**
 * Adds, removes and repairs members. The boards are flashed by now, so a problem is a warning, unless
 * `--all --yes` has left robots unable to charge.
 */
export async function updateMembers(
  { command, reporter, signal }: FlashRun,
  zone: SwarmConfig,
  started: readonly string[],
): Promise<void> {
  if (command.dryRun) return;
  const options = { started, confirm: confirmation(command.yes), say: reporter.log };
  try {
    const result = await unlessInterrupted(reconcileMembers(zone, options), signal);
    const { problems, stranded } = result;
    if (stranded.length > 0 && command.all && command.yes && !command.without?.length)
      throw new FlashError('time-out', `the boards are flashed, but ${failureText(result)}`);
    if (stranded.length > 0) reporter.warn(failureText(result));
    else for (const { text } of problems) reporter.warn(text);
  } catch (error) {
    // Flashing does not need this computer's own broker password.
    if (!(error instanceof ConfigError)) throw error;
    reporter.warn(`cannot check the members: ${error.message}`);
  }
}

export async function unlessInterrupted<T>(work: Promise<T>, signal: AbortSignal): Promise<T> {
  const { promise, reject } = Promise.withResolvers<never>();
  using _listener = addAbortListener(signal, () =>
    reject(new FlashError('interrupted', 'interrupted; run the same command again to continue')),
  );
  return await Promise.race([work, promise]);
}
