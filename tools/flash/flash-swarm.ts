/** Flashes one board or all of them through a shell: load, survey, plan, confirm and apply. */

import { usesHub } from '../broker/hub-settings.ts';
import { leavers } from '../hub/leavers.ts';
import { NewSecrets } from '../hub/secrets.ts';
import type { BoardShell } from '../shell/board-shell.ts';
import { unlessInterrupted } from '../shell/flash-error.ts';
import { readSwarmFile, selectedZones, textOf } from '../swarm-file/swarm-file.ts';
import { confirmUndo } from './base/deployment-base.ts';
import {
  actionLines,
  type BoardPlan,
  type FlashReport,
  factsLine,
  plannedReport,
} from './board/board-plan.ts';
import { confirmOrCancel, type FlashReporter, type FlashRun, type ShellRun } from './context.ts';
import type { MonitorPage } from './hub/monitor.ts';
import { openReleaseSource } from './release-source.ts';
import { type Applied, applyStep } from './run/apply.ts';
import { Connections } from './run/connections.ts';
import { loadAll, loadOne, type Targets } from './run/load.ts';
import { confirmRemovals } from './run/members.ts';
import type { FlashPlan, Review } from './run/plan.ts';
import { planFlash } from './run/plan.ts';
import { withProgress } from './run/progress.ts';
import { type Session, surveySwarm } from './run/survey.ts';

interface FlashOutcome {
  readonly reports: readonly FlashReport[];
  /** Null for a single board, and for a swarm without a hub. */
  readonly hub: {
    /** The monitor's page. Null unless the hub's board was part of the run. */
    readonly page: MonitorPage | null;
    /** Deleted members that still have credentials. */
    readonly notLockedOut: string[];
    readonly hasNotifications: boolean;
  } | null;
}

/** `id` is null for all boards. Rejects with a FlashError, a ConfigError or a UserError. */
export async function flashSwarm(request: ShellRun, id: string | null): Promise<FlashOutcome> {
  const options = { ...request.options, ...readSwarmFile(request.options), all: id === null };
  const run = { ...request, options };
  using secrets = new NewSecrets();
  const targets = id === null ? loadAll(run, secrets) : loadOne(run, id, secrets);
  await using packages = openReleaseSource(options, run.reporter);
  await packages.check();
  await using connections = new Connections(run);
  const { text, page, ...applied } = await converge(
    { ...run, secrets, packages, connections },
    targets,
  );
  const reports = [...applied.reports.values()];
  const { hub, notify } = targets.zones[0]!.config;
  if (id !== null || hub === undefined) return { reports, hub: null };
  const notLockedOut = selectedZones({ ...options, text })
    .filter(usesHub)
    .flatMap(leavers);
  return { reports, hub: { page, notLockedOut, hasNotifications: notify !== undefined } };
}

async function converge(
  session: Session,
  targets: Targets,
  lockedOut: readonly string[] = [],
): Promise<Applied> {
  const { options, ids } = targets.zones[0]!;
  const { survey, opened } = await surveySwarm(session, targets, lockedOut);
  const plan = planFlash(survey, options);
  await confirmPlan(session, plan).catch((error: unknown) => {
    throw withProgress(error, options, { ids });
  });
  const applied: Applied = { text: textOf(options), reports: new Map(), page: null };
  if (options.dryRun) {
    for (const report of printSteps(plan, session.reporter)) applied.reports.set(report.id, report);
    return applied;
  }
  for (const step of plan.steps) {
    const lockout = await applyStep({ session, survey, opened, applied }, step);
    if (lockout === null) continue;
    // The second plan deletes the accounts, and stores the new key in each board's configuration.
    const { reports } = await converge(session, { ...targets, zones: [lockout.zone] }, lockout.ids);
    for (const [id, report] of reports)
      if (report.verdict === 'good') applied.reports.set(id, report);
  }
  return applied;
}

/** Opens a board for a status report or a rollback, after the same local checks as for flashing. */
export async function withBoard<T>(
  run: ShellRun,
  id: string,
  act: (shell: BoardShell) => Promise<T>,
): Promise<T> {
  using secrets = new NewSecrets();
  loadOne(run, id, secrets);
  await using packages = openReleaseSource(run.options, run.reporter);
  await packages.check();
  await using connections = new Connections(run);
  return await act(await connections.shell(id));
}

/** Rejects with a UserError unless the owner confirms every review. */
async function confirmPlan(run: FlashRun, plan: FlashPlan): Promise<void> {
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
