/** Shows a plan to the owner: as questions, or as a dry run. */

import { confirmUndo } from '../base/undo.ts';
import {
  actionLines,
  type BoardPlan,
  type FlashReport,
  factsLine,
  plannedReport,
} from '../board-plan.ts';
import type { FlashReporter, FlashRun } from './context.ts';
import { confirmRemovals } from './members.ts';
import type { FlashPlan, InZone, Review } from './steps.ts';

/** Resolves to the confirmed reviews. Rejects with a UserError if the owner declines one. */
export async function confirmPlan(run: FlashRun, plan: FlashPlan): Promise<InZone<Review>[]> {
  const confirmed: InZone<Review>[] = [];
  for (const review of plan.reviews) {
    const answer = review.kind === 'undo' ? confirmUndo(run, review) : confirmRemovals(run, review);
    if (await answer) confirmed.push(review);
  }
  for (const line of plan.overview) run.reporter.log(`plan: ${line}`);
  return confirmed;
}

/** Prints what the overview leaves out, and returns the reports of a dry run. */
export function printSteps({ steps }: FlashPlan, reporter: FlashReporter): FlashReport[] {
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
