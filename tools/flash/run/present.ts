/** Shows a plan to the owner: as questions, or as a dry run. */

import type { Confirm, Consent } from '../../members/ask-leader.ts';
import { confirmUndo } from '../base/undo.ts';
import {
  actionLines,
  type BoardPlan,
  type FlashReport,
  factsLine,
  plannedReport,
} from '../board/board-plan.ts';
import {
  confirmOrCancel,
  type FlashReporter,
  type FlashRun,
  unlessInterrupted,
} from './context.ts';
import { confirmRemovals } from './members.ts';
import type { FlashPlan, InZone, Review } from './steps.ts';

/** Asks about each condition once, so that a step finds the answer that the plan obtained. */
export function remembering(confirm: Confirm): Confirm {
  const answers = new Map<string, Consent>();
  return async (statement, condition) => {
    if (condition === undefined) return confirm(statement);
    if (!answers.has(condition)) answers.set(condition, await confirm(statement));
    return answers.get(condition)!;
  };
}

/** Resolves to the confirmed reviews. Rejects with a UserError if the owner declines one. */
export async function confirmPlan(run: FlashRun, plan: FlashPlan): Promise<InZone<Review>[]> {
  const confirmed: InZone<Review>[] = [];
  for (const review of plan.reviews) {
    if (await confirmReview(run, review)) confirmed.push(review);
  }
  for (const { statement, condition } of plan.questions)
    await unlessInterrupted(run.confirm(statement, condition), run.signal);
  for (const line of plan.overview) run.reporter.detail(`plan: ${line}`);
  return confirmed;
}

async function confirmReview(run: FlashRun, review: Review): Promise<boolean> {
  if (review.kind === 'undo') return confirmUndo(run, review);
  if (review.kind === 'members') return confirmRemovals(run, review);
  const { options, reporter } = run;
  const consent = options.dryRun ? 'unasked' : await confirmOrCancel(run, review.statement);
  if (consent === 'unasked' || options.yes) reporter.warn(review.statement);
  return consent === 'yes';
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
    if (step.kind === 'adopt-guard')
      return step.boards.map((board) => plannedReport({ ...board, action: 'release' }));
    if (step.kind !== 'roll-out') return [];
    return step.boards.map((board) => {
      reporter.log(factsLine(board.id, board.board, board.facts));
      return printBoard(board);
    });
  });
}
