/**
 * Applies the plan of one locked board, over any `BoardShell`.
 *
 * The running release is not touched until all files have arrived and been verified. Every error
 * states the condition in which the board was left.
 */

import { formatSeconds } from '../../../src/common/format.ts';
import { pollFor } from '../../cli/polling.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { etcTarStream, releaseTar } from '../../shell/tar-stream.ts';
import type { FlashReporter } from '../context.ts';
import type { Etc } from '../etc/etc-files.ts';
import { planProgram } from '../program/transfer.ts';
import { advanceClock } from './board-clock.ts';
import {
  actionLines,
  type BoardPlan,
  type BoardSurvey,
  checkBoardPlan,
  type FlashReport,
  plannedReport,
  settingsText,
} from './board-plan.ts';
import type { BoardTarget } from './board-survey.ts';
import { type Facts, isClockBehind } from './facts.ts';
import { runTrial } from './trial.ts';

interface FlashRequest extends BoardTarget, FlashReporter {
  readonly id: string;
  /** The hashes of the board's program, from the survey. */
  readonly programHashes: BoardSurvey['programHashes'];
  readonly waitMs: number;
  /** The health check requires a link but no peers, which may not be on that link yet. */
  readonly mayBeAlone?: boolean;
}

/** The health required after a wire version change, when no peer can be heard yet. */
const ISOLATED_HEALTH = 'radio=up,store=ok,body=ok';

/**
 * Rejects with a FlashError. The previous release then still runs, unless the message says
 * otherwise.
 */
export async function flashBoard(request: FlashRequest, plan: BoardPlan): Promise<FlashReport> {
  const { shell, guard, facts, etc, programHashes } = request;
  if (isClockBehind(facts, Date.now())) await advanceClock(shell, request);
  for (const warning of plan.warnings) request.warn(warning);
  checkBoardPlan(plan);
  for (const line of actionLines(plan, { dryRun: false })) request.detail(line);
  const report = plannedReport(plan);
  if (plan.action === 'none') return report;
  const files = [
    ...(plan.action === 'program' || plan.action === 'edit' ? [] : etc.files),
    ...planProgram(etc.program, programHashes).files,
  ];
  try {
    const result =
      plan.action === 'settings'
        ? await flashSettings(request, files)
        : await flashDeployment(request, plan, files);
    return { ...report, verdict: 'good', ...result };
  } finally {
    await guard.cleanUp();
  }
}

type Deployed = Pick<FlashReport, 'deployment' | 'health'>;

async function flashDeployment(
  request: FlashRequest,
  { action, program, transfer, isOtherWire }: BoardPlan,
  files: Etc['files'],
): Promise<Deployed> {
  const { id, guard, facts, etc, release, log } = request;
  if (action === 'release') await beforeSwitch(request, sendRelease(request, transfer));
  if (program.hasNewRequirements)
    log('installing the Python requirements on the board; this can take several minutes');
  const mode = action === 'program' || action === 'edit' ? (`--${action}` as const) : '--etc';
  const deploying = guard.deploy(release.id, mode, etcTarStream(files));
  const deployment = await beforeSwitch(request, deploying);
  const health = await runTrial(request, guard, {
    release: release.id,
    deployment,
    before: facts.current?.release ?? null,
    role: etc.role,
    need: isOtherWire
      ? ISOLATED_HEALTH
      : request.mayBeAlone
        ? demandWithoutPeers(facts, etc)
        : null,
    formerPid: action === 'edit' ? undefined : facts.health.pid,
  });
  if (health.lostlinks)
    request.warn(`${id} is running without full redundancy; links down: ${health.lostlinks}`);
  return { deployment, health };
}

const ASK_EVERY_MS = 500;

/** Resolves once the member has confirmed them. Rejects with a FlashError. */
async function flashSettings(request: FlashRequest, files: Etc['files']): Promise<Deployed> {
  const { id, shell, waitMs, guard, etc } = request;
  const { release, deployment } = request.facts.current!;
  await guard.apply(
    await beforeSwitch(request, guard.deploy(release, '--etc', etcTarStream(files))),
  );
  const isApplied = ({ health }: Facts): boolean => health.settings === etc.digest;
  const facts = await pollFor(() => guard.facts(), isApplied, waitMs, ASK_EVERY_MS);
  if (!isApplied(facts))
    throw new FlashError(
      'time-out',
      `${shell.shown}: the new settings are installed, but ${etc.id} has not confirmed them; restart it: ` +
        shell.manualCommand(`sudo systemctl restart roost-${etc.role}`),
    );
  request.detail(settingsText(id, { isDryRun: false }));
  return { deployment, health: facts.health };
}

/** Requires the link, even if the previous one was down. The rest must be no worse than before. */
function demandWithoutPeers({ health }: Facts, { program }: Etc): string {
  const { store = 'ok', body = 'ok' } = health;
  const needsBody = body === 'ok' || program.command.length > 0;
  return [
    'radio=up',
    ...(store === 'ok' ? ['store=ok'] : []),
    ...(needsBody ? ['body=ok'] : []),
  ].join();
}

async function sendRelease(
  request: FlashRequest,
  { paths, bytes }: BoardPlan['transfer'],
): Promise<void> {
  const { guard, release } = request;
  const beganMs = performance.now();
  await guard.bootstrap();
  const tar = releaseTar(release.folder, paths, (sent) =>
    request.onBytes(Math.min(sent, bytes), bytes),
  );
  await guard.receive(release.id, tar);
  request.detail(`sent and verified in ${formatSeconds(performance.now() - beganMs, 1)}`);
}

/** Adds to any FlashError before the switch that the board still runs its previous release. */
function beforeSwitch<T>({ shell, facts }: FlashRequest, act: Promise<T>): Promise<T> {
  return act.catch((error: unknown) => {
    if (!(error instanceof FlashError)) throw error;
    throw withBoardState(error, shell.shown, facts.current?.release ?? null);
  });
}

export function withBoardState(
  error: FlashError,
  board: string,
  before: string | null,
): FlashError {
  const runs = before === null ? 'still has no firmware' : `is still running ${before}`;
  const again = error.kind === 'refused' ? '' : '; run the same command again to resume';
  return new FlashError(error.kind, `${error.message}; ${board} ${runs}${again}`, { cause: error });
}
