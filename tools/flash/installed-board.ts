/** Operations on an already flashed board: reading its status, and rolling it back. */

import { setTimeout as sleep } from 'node:timers/promises';
import { lockBoard } from './board-lock.ts';
import { type BoardShell, logIndented } from './board-shell.ts';
import type { Facts } from './facts.ts';
import { FlashError } from './flash-error.ts';
import { Guard, type GuardFiles, type Verdict } from './guard.ts';

/** Read-only. Rejects with a FlashError. */
export async function readBoardStatus(
  shell: BoardShell,
  own: GuardFiles,
): Promise<{ readonly facts: Facts; readonly verdict: Verdict }> {
  const guard = await Guard.of(shell, own);
  const facts = await guard.facts();
  return { facts, verdict: guard.isInstalled ? await guard.result() : { end: 'none' } };
}

interface RollBackRequest {
  readonly shell: BoardShell;
  readonly guard: GuardFiles;
  readonly id: string;
  /** How long the member has to start again. */
  readonly waitMs: number;
  readonly log: (line: string) => void;
}

interface RolledBack {
  readonly id: string;
  readonly board: string;
  /** The release that runs now. `before` is the one that ran until the rollback. */
  readonly release: string;
  readonly deployment: number;
  readonly before: string;
  readonly health: Facts['health'];
}

const ASK_EVERY_MS = 500;

/**
 * Swaps the board's current and previous deployments. Rejects with a FlashError, changing nothing
 * if there is no previous one.
 */
export async function rollBack(request: RollBackRequest): Promise<RolledBack> {
  const { shell, id, log } = request;
  const held = await lockBoard(shell);
  try {
    const guard = await Guard.of(shell, request.guard);
    const { current, previous, id: there, trial } = await guard.facts();
    const refuse = (what: string): never => {
      throw new FlashError('refused', `${shell.shown}: ${what}; nothing was changed`);
    };
    if (current === null) return refuse('no release is on this board yet');
    if (there !== null && there !== id) return refuse(`that board is ${there}, not ${id}`);
    if (previous === null && trial === null) return refuse('there is nothing on it to go back to');
    log(`${id} at ${shell.shown} runs ${current.release}; going back`);
    await guard.rollback((line) => logIndented(log, line));
    const facts = await awaitRestart(guard, request);
    const { release, deployment } = facts.current!;
    const { radio = 'unknown', store = 'unknown', body = 'unknown' } = facts.health;
    log(`${id} runs ${release}: radio ${radio}, store ${store}, body ${body}`);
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
  const untilMs = performance.now() + waitMs;
  for (;;) {
    const facts = await guard.facts();
    if (facts.current !== null && facts.health.pid !== undefined) return facts;
    if (performance.now() > untilMs)
      throw new FlashError(
        'time-out',
        `${shell.shown}: ${id} is back on ${facts.current?.release ?? 'nothing'}, and does not run after ` +
          `${Math.round(waitMs / 1000)} s; look at it: ${shell.manualCommand(`journalctl -u roost-${facts.role ?? 'robot'} -n 50`)}`,
      );
    await sleep(ASK_EVERY_MS);
  }
}
