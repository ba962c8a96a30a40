/** The shells and locks of a run. They last until its end, so no board asks for a password twice. */

import { pollFor } from '../../cli/polling.ts';
import type { BoardShell } from '../../shell/board-shell.ts';
import { type BoardLock, lockBoard } from '../board/board-lock.ts';
import { type ConnectedBoard, Guard } from '../board/guard.ts';
import type { ShellRun } from '../context.ts';
import { withUnavailable } from './progress.ts';

type ConnectionRun = Pick<ShellRun, 'options' | 'reporter' | 'open'>;

/** The methods reject with a FlashError. */
export class Connections implements AsyncDisposable {
  private readonly run: ConnectionRun;
  private readonly shells = new Map<string, BoardShell>();
  private readonly locks = new Map<string, BoardLock>();

  constructor(run: ConnectionRun) {
    this.run = run;
  }

  async shell(id: string): Promise<BoardShell> {
    const shell = this.shells.get(id) ?? (await this.run.open(id, this.run.options));
    this.shells.set(id, shell);
    return this.locks.get(id)?.shell ?? shell;
  }

  /** Locks the boards, except in a dry run, and reads their facts. */
  async reach(ids: readonly string[]): Promise<ConnectedBoard[]> {
    const boards: ConnectedBoard[] = [];
    for (const id of ids) {
      try {
        boards.push(await this.reachOne(id));
      } catch (error) {
        throw this.run.options.all ? withUnavailable(error, id, ids) : error;
      }
    }
    return boards;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const [id, shell] of this.shells) {
      await this.locks.get(id)?.release();
      await shell.close();
    }
  }

  private async reachOne(id: string): Promise<ConnectedBoard> {
    const { all, dryRun, waitMs } = this.run.options;
    if (!dryRun && !this.locks.has(id)) this.locks.set(id, await lockBoard(await this.shell(id)));
    const board = await readBoard({ id, shell: await this.shell(id) });
    if (!all || board.facts.trial === null) return board;
    // A board finishes the health check of an interrupted run automatically.
    this.run.reporter.log(`waiting for ${id} to finish an earlier health check`);
    return pollFor(
      () => readBoard(board),
      ({ facts }) => facts.trial === null,
      waitMs,
    );
  }
}

export async function readBoard({
  id,
  shell,
}: Pick<ConnectedBoard, 'id' | 'shell'>): Promise<ConnectedBoard> {
  const guard = await Guard.of(shell);
  return { id, shell, guard, facts: await guard.facts(), atMs: Date.now() };
}
