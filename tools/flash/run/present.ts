/** Shows a plan to the owner: as questions, or as a dry run. */

import { unlessInterrupted } from '../../shell/flash-error.ts';
import { confirmUndo } from '../base/undo.ts';
import {
  actionLines,
  type BoardPlan,
  type FlashReport,
  factsLine,
  plannedReport,
} from '../board/board-plan.ts';
import { confirmOrCancel, type FlashReporter, type FlashRun } from '../context.ts';
import { confirmRemovals } from './members.ts';
import type { FlashPlan, Review } from './steps.ts';

/** Rejects with a UserError unless the owner confirms every review. */
export async function confirmPlan(run: FlashRun, plan: FlashPlan): Promise<void> {
  for (const review of plan.reviews) await confirmReview(run, review);
  for (const question of plan.questions) await unlessInterrupted(run.confirm(question), run.signal);
  for (const line of plan.overview) run.reporter.detail(`plan: ${line}`);
}

async function confirmReview(run: FlashRun, review: Review): Promise<void> {
  if (review.kind === 'undo') return confirmUndo(run, review);
  if (review.kind === 'members') return confirmRemovals(run, review);
  const { dryRun, yes } = run.options;
  if (dryRun || yes) run.reporter.warn(review.statement);
  else await confirmOrCancel(run, review.statement);
}

/** Prints what the overview leaves out, and returns the reports of a dry run. */
export function printSteps(
  { steps }: Pick<FlashPlan, 'steps'>,
  reporter: FlashReporter,
): FlashReport[] {
  const printBoard = (board: BoardPlan): FlashReport => {
    for (const warning of board.warnings) reporter.warn(warning);
    for (const line of actionLines(board, { dryRun: true })) reporter.log(line);
    return plannedReport(board);
  };
  return steps.flatMap((step) => {
    if (step.kind === 'note') reporter[step.level](step.text);
    if (step.kind === 'flash-board') return printBoard(step.board);
    if (step.kind !== 'roll-out') return [];
    return step.boards.map((board) => {
      reporter.log(factsLine(board.id, board.board, board.facts));
      return printBoard(board);
    });
  });
}
