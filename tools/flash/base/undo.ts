/** Asks before `roost flash` undoes changes that the folder lacks. */

import { confirmOrCancel, type FlashRun } from '../context.ts';

export interface UndoReview {
  /** The boards that have such changes, each with lines for the owner. */
  readonly ahead: readonly { readonly id: string; readonly difference: readonly string[] }[];
  /** How to keep the changes. */
  readonly fix: string;
}

const MAX_DIFFERENCES = 3;

/** Rejects with a UserError unless the owner confirms. A dry run does not ask. */
export async function confirmUndo(run: FlashRun, { ahead, fix }: UndoReview): Promise<void> {
  const { options, reporter } = run;
  const idsOf = (boards: UndoReview['ahead']): string => boards.map(({ id }) => id).join(', ');
  const groups = [...Map.groupBy(ahead, ({ difference }) => difference.join('\n')).values()];
  reporter.warn(`this folder may be an old copy: it lacks changes that are on ${idsOf(ahead)}`);
  for (const group of groups.slice(0, MAX_DIFFERENCES)) {
    reporter.log(`${idsOf(group)} (-) compared with this folder (+):`);
    for (const line of group[0]!.difference) reporter.log(`  ${line}`);
  }
  reporter.log(`to keep the changes, ${fix}`);
  if (!options.dryRun)
    await confirmOrCancel(run, `flashing will undo the changes on ${idsOf(ahead)}`);
}
