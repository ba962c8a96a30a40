/** Runs `roost flash` through a shell, local or over SSH, and prints the result. */

import { stripVTControlCharacters } from 'node:util';
import type { BoardShell } from '../shell/board-shell.ts';
import type { SwarmFile } from '../swarm-file/swarm-file.ts';
import type { FlashReport } from './board/board-plan.ts';
import { shippedGuard } from './board/guard-files.ts';
import { rollBack } from './board/installed-board.ts';
import type { FlashCommand } from './command.ts';
import type { ShellRun } from './context.ts';
import { flashSwarm, withBoard } from './flash-swarm.ts';
import { pageText } from './hub/monitor.ts';
import { type FlashResult, runAndReport } from './result.ts';
import { boardStatus } from './status.ts';
import { uninstall } from './uninstall.ts';
import { idOf } from './usage.ts';

type OpenShell = (id: string, file: SwarmFile, signal: AbortSignal) => Promise<BoardShell>;

/** `open` is called only after all local checks have passed. */
export function runWithShell(
  command: FlashCommand,
  open: OpenShell,
  act: (run: ShellRun, command: FlashCommand) => Promise<FlashResult>,
): Promise<void> {
  return runAndReport(command, (terminal) => {
    const run: ShellRun = {
      ...terminal,
      open(id, file) {
        // ssh and sudo may ask for a password.
        terminal.reporter.clear();
        return open(id, file, terminal.signal);
      },
      rotateKey: async (...args) => (await import('../rotate/action.ts')).rotateWithout(...args),
    };
    return act(run, command);
  });
}

export async function oneBoard(run: ShellRun, command: FlashCommand): Promise<FlashResult> {
  const id = idOf(command);
  if (command.uninstall) return { schemaVersion: 1, ...(await uninstall(run, id))[0]! };
  if (command.status) {
    const status = await withBoard(run, id, (shell) => boardStatus(shell, command, id));
    return { schemaVersion: 1, verdict: 'status', ...status };
  }
  if (command.rollback) {
    const request = { guard: shippedGuard(), id, waitMs: command.waitMs, ...run.reporter };
    const now = await withBoard(run, id, (shell) => rollBack({ ...request, shell }));
    return { schemaVersion: 1, verdict: 'rolled-back', ...now };
  }
  const { reports } = await flashSwarm(run, id);
  return { schemaVersion: 1, ...reports[0]! };
}

export async function allBoards(run: ShellRun, command: FlashCommand): Promise<FlashResult> {
  if (command.uninstall) return { schemaVersion: 1, members: await uninstall(run, null) };
  const { options, reporter } = run;
  const { reports: members, hub } = await flashSwarm(run, null);
  reporter.detail(summary(members));
  if (hub === null) return { schemaVersion: 1, members };
  const { page, notLockedOut } = hub;
  const { links = [], fingerprint = null } = page ?? {};
  const result = { schemaVersion: 1, members, links, fingerprint, notLockedOut } as const;
  if (page === null) return result;
  if (!hub.hasNotifications)
    reporter.log(
      `notifications are off; to get alarms on your phone, set notify in ${options.config}`,
    );
  const text = pageText(page);
  return { ...result, text: process.stdout.isTTY ? text : stripVTControlCharacters(text) };
}

export function summary(reports: readonly Pick<FlashReport, 'id' | 'verdict'>[]): string {
  const by = (verdict: FlashReport['verdict']) =>
    reports.filter((report) => report.verdict === verdict).map(({ id }) => id);
  const parts = [
    ['flashed', by('good')],
    ['already up to date', by('unchanged')],
    ['would be flashed', by('planned')],
  ] as const;
  return parts
    .filter(([, ids]) => ids.length > 0)
    .map(([what, ids]) => `${what}: ${ids.join(', ')}`)
    .join('; ');
}
