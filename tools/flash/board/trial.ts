/**
 * Switches a board to a new deployment and waits for the verdict of its trial. The board decides
 * autonomously; this code only watches, reconnects if needed, and reports the outcome.
 */

import { commandFor } from '../../../firmware/index.ts';
import { formatDuration } from '../../../src/common/format.ts';
import { pollFor } from '../../cli/polling.ts';
import { type BoardShell, logIndented } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { lastLogLines } from '../../shell/journal.ts';
import type { FlashReporter } from '../context.ts';
import type { Etc } from '../etc/etc-files.ts';
import { type Facts, healthText } from './facts.ts';
import type { Guard, Verdict } from './guard.ts';

/** How long to keep polling for the verdict after the trial's time is up. */
const VERDICT_GRACE_MS = 60_000;
/** The guard's reason when the radio reaches no peer. */
const NO_PEERS = /no other swarm member is reachable/;
const CHANGED_LINK =
  '\nTo change the broker, link or key of a running swarm, flash all boards together with --all.';

interface TrialRequest extends Pick<FlashReporter, 'log' | 'detail'> {
  readonly shell: BoardShell;
  readonly id: string;
  readonly waitMs: number;
}

interface Switch {
  /** The release id. */
  readonly release: string;
  readonly deployment: number;
  /** The previous release; null on a bare board. */
  readonly before: string | null;
  readonly role: Etc['role'];
  /** The required health (guard.ts). Null means no worse than before. */
  readonly need: string | null;
  /** The process id of the member that the switch stops, if any. */
  readonly formerPid: string | undefined;
}

/** Switches and waits for the verdict. Returns the member's health. */
export async function runTrial(
  request: TrialRequest,
  guard: Guard,
  { release, deployment, before, role, need, formerPid }: Switch,
): Promise<Facts['health']> {
  const { shell, id, waitMs, detail } = request;
  detail(`starting deployment ${deployment} and waiting for ${id} to pass its health check`);
  const verdict = await watch(request, guard, deployment, need);
  if (verdict.end === 'good') {
    const { health } = await guard.facts();
    detail(`${id} is running ${release}: ${healthText(health)}`);
    return health;
  }
  if (verdict.end === 'rolled-back') {
    const lines = await lastLogLines(shell, { role, deployment, formerPid });
    const logTail = lines.length === 0 ? '' : `\nLast log lines:\n  ${lines.join('\n  ')}`;
    const hint = NO_PEERS.test(verdict.reason) ? CHANGED_LINK : '';
    throw new FlashError(
      'rolled-back',
      `${shell.shown}: ${rollbackText(release, before, deployment, verdict.reason)}${hint}${logTail}`,
    );
  }
  throw new FlashError(
    'time-out',
    `${shell.shown}: timed out after ${formatDuration(waitMs + VERDICT_GRACE_MS)} waiting for the health check of deployment ${deployment}; the board ` +
      `will keep it or roll it back automatically. Check the result with ${commandFor('flash', id, '--status')}`,
  );
}

export function cutNotice(board: string): string {
  return `lost the connection to ${board}; the health check continues on the board`;
}

export function rollbackText(
  release: string,
  before: string | null,
  deployment: number,
  reason: string,
): string {
  if (before === release)
    return `deployment ${deployment} failed its health check and was rolled back (${reason}); the board is running its previous program and configuration again`;
  const now =
    before === null
      ? 'there is no previous release, so Roost is not running on the board'
      : `the board is running ${before} again`;
  return `${release} failed its health check and was rolled back (${reason}); ${now}`;
}

/** The board continues the trial on its own, so a broken connection is simply retried. */
async function watch(
  { shell, id, waitMs, log, detail }: TrialRequest,
  guard: Guard,
  deployment: number,
  need: string | null,
): Promise<Verdict> {
  const untilMs = performance.now() + waitMs + VERDICT_GRACE_MS;
  const state =
    `the board has started deployment ${deployment} and will keep it or roll it back automatically. Check the result with ` +
    commandFor('flash', id, '--status');
  try {
    const ran = await guard.try(deployment, {
      waitMs,
      need,
      onLine: (line) => logIndented(detail, line),
    });
    if (ran.isCut) log(cutNotice(shell.shown));
    const read = (): Promise<Verdict> =>
      guard.result().catch((error: unknown) => {
        if (error instanceof FlashError && error.kind === 'unreachable') return { end: 'trial' };
        throw error;
      });
    return await pollFor(read, ({ end }) => end !== 'trial', untilMs - performance.now());
  } catch (error) {
    if (!(error instanceof FlashError)) throw error;
    throw new FlashError(error.kind, `${error.message}; ${state}`, { cause: error });
  }
}
