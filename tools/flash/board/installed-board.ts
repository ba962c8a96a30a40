/** Operations on an already flashed board: reading its files, and rolling it back. */

import { formatDuration } from '../../../src/common/format.ts';
import { pollFor } from '../../cli/polling.ts';
import { type BoardShell, logIndented, runAsRoot } from '../../shell/board-shell.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { MEMBER_ENV, TRACKED } from '../etc/etc-files.ts';
import { lockBoard } from './board-lock.ts';
import type { FlashReport } from './board-plan.ts';
import { type Facts, healthText, isRunning } from './facts.ts';
import { Guard } from './guard.ts';

/** A file of the installed configuration, or null. Rejects with a FlashError. */
export async function readInstalled(
  shell: BoardShell,
  path: string,
  maxBytes = 2 ** 30,
): Promise<string | null> {
  const script = 'cd "$ROOST_ROOT/opt/roost/current/etc" && head -c "$2" -- "$1"';
  const { code, stdout } = await runAsRoot(shell, script, { args: [path, String(maxBytes)] });
  return code === 0 ? stdout : null;
}

/** Whether this member, or else any, has saved its state on the board. Rejects with a FlashError. */
export async function hasState(shell: BoardShell, id = '*'): Promise<boolean> {
  const script = 'find "$ROOST_ROOT/var/lib/roost/" -maxdepth 2 -name "$1.state"';
  const { stdout } = await runAsRoot(shell, script, { args: [id] });
  return stdout.trim() !== '';
}

/** Whether the folder that flashed the board records its deployments. Rejects with a FlashError. */
export async function isTracked(shell: BoardShell): Promise<boolean> {
  return (await readInstalled(shell, MEMBER_ENV))?.includes(`\n${TRACKED}=`) ?? false;
}

interface RollBackRequest {
  readonly shell: BoardShell;
  readonly id: string;
  /** How long the member has to start again. */
  readonly waitMs: number;
  readonly log: (line: string) => void;
}

/** `release` runs now, and `before` ran until the rollback. */
type RolledBack = Pick<
  FlashReport,
  'id' | 'board' | 'release' | 'deployment' | 'before' | 'health'
>;

const ASK_EVERY_MS = 500;

/**
 * Swaps the board's current and previous deployments. Rejects with a FlashError, changing nothing
 * if there is no previous one.
 */
export async function rollBack(request: RollBackRequest): Promise<RolledBack> {
  const { shell, id, log } = request;
  const held = await lockBoard(shell);
  try {
    const guard = await Guard.of(shell);
    const { current, previous, id: there, trial } = await guard.facts();
    const refuse = (what: string): never => {
      throw new FlashError('refused', `${shell.shown}: ${what}; nothing was changed`);
    };
    if (current === null) return refuse('no release is installed on this board');
    if (there !== null && there !== id) return refuse(`this board is ${there}, not ${id}`);
    if (previous === null && trial === null)
      return refuse('there is no previous deployment to roll back to');
    log(`rolling back ${id} at ${shell.shown} from ${current.release}`);
    await guard.rollback((line) => logIndented(log, line));
    const facts = await awaitRestart(guard, request);
    const { release, deployment } = facts.current!;
    log(`${id} is running ${release}: ${healthText(facts.health)}`);
    return {
      id,
      board: shell.shown,
      release,
      deployment,
      before: current.release,
      health: facts.health,
    };
  } finally {
    await held.release();
  }
}

async function awaitRestart(guard: Guard, { shell, id, waitMs }: RollBackRequest): Promise<Facts> {
  const runs = ({ current, health }: Facts): boolean => current !== null && isRunning(health);
  const facts = await pollFor(() => guard.facts(), runs, waitMs, ASK_EVERY_MS);
  if (runs(facts)) return facts;
  throw new FlashError(
    'time-out',
    `${shell.shown}: ${id} was rolled back to ${facts.current?.release ?? 'an empty installation'}, but did not start within ` +
      `${formatDuration(waitMs)}; check its log: ${shell.manualCommand(`sudo journalctl -u roost-${facts.role ?? 'robot'} -n 50`)}`,
  );
}
