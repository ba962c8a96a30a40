/** `roost flash --all --ssh user@%id.local`: flashes the whole swarm, one board at a time. */

import { findMember, loadSwarm, type SwarmConfig } from '../../../firmware/config/index.ts';
import { planLines } from '../../../tools/flash/board-change.ts';
import { checkFacts } from '../../../tools/flash/facts.ts';
import { flashAll, flashingOrder } from '../../../tools/flash/flash-all.ts';
import { type FlashReport, flashBoard } from '../../../tools/flash/flash-board.ts';
import { shippedGuard } from '../../../tools/flash/guard-files.ts';
import { readBoardStatus } from '../../../tools/flash/installed-board.ts';
import { reportNotes } from '../../../tools/flash/program/notes.ts';
import { openReleaseSource } from '../../../tools/flash/release-source.ts';
import { namesMembers } from '../../../tools/flash/ssh/address.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { DeploymentBase } from './base.ts';
import type { FlashCommand } from './command.ts';
import { listenForInterruption } from './interruption.ts';
import { planMembers, updateMembers } from './members.ts';
import { etcOf } from './one-board.ts';
import { openShell } from './open-shell.ts';
import { planBoards } from './plan.ts';
import { createFlashReporter } from './reporter.ts';
import { type FlashResult, runAndReport } from './result.ts';

export async function run(command: FlashCommand): Promise<void> {
  checkOptions(command);
  const interruption = listenForInterruption();
  const { without = [], waitMs, dryRun = false, force = false } = command;
  await runAndReport(command, interruption, async () => {
    const reporter = createFlashReporter();
    const flashRun = { command, reporter, signal: interruption.signal };
    const load = (): SwarmConfig => loadSwarm(command.config, { set: command.set });
    const config = load();
    for (const id of without) findMember(config, id);
    const ids = flashingOrder(config.roster, without);
    // Only the messages are kept, because each member's program may be large.
    const checked = ids.map((id) => {
      const { warnings, program } = etcOf(command, id);
      return { warnings, leftOut: program.leftOut, exposed: program.exposed };
    });
    for (const warning of new Set(checked.flatMap(({ warnings }) => warnings)))
      reporter.warn(warning);
    reportNotes(checked, dryRun, reporter);
    const guard = shippedGuard();
    const base = new DeploymentBase(flashRun, config);
    await using packages = openReleaseSource(command, reporter);
    await packages.check();
    const reports = await flashAll({
      ids,
      open: (id) => openShell(command, id, interruption.signal),
      facts: async (shell) => (await readBoardStatus(shell, guard)).facts,
      async plan(boards) {
        for (const { id, shell, facts, atMs } of boards)
          checkFacts(facts, { shell, id, nowMs: atMs, force });
        await base.check(boards, (id, kept) => etcOf(command, id, kept));
        await planMembers(
          flashRun,
          [config],
          boards.map(({ shell }) => shell),
        );
        const changes = await planBoards(command, boards, packages);
        for (const line of planLines(changes)) reporter.log(`plan: ${line}`);
        const moving = ids.filter((id) =>
          changes.get(id)!.some((one) => one === 'key' || one === 'link'),
        );
        if (moving.length > 0 && without.length > 0)
          reporter.warn(
            `flash ${without.join(', ')} too: a member with the previous link or key cannot reach the others`,
          );
        return moving;
      },
      hasOthers: without.length > 0,
      async flash(id, shell, mayBeAlone) {
        const report = await flashBoard({
          shell,
          id,
          etcFor: (kept) => base.recordEtc(etcOf(command, id, kept)),
          guard,
          release: packages.of,
          waitMs,
          dryRun,
          force,
          isHeld: true,
          mayBeAlone,
          ...reporter,
        });
        base.recordSuccess(id);
        return report;
      },
      waitMs,
      dryRun,
      log: reporter.log,
    });
    await updateMembers(flashRun, load(), ids);
    reporter.log(summary(reports));
    return { schemaVersion: 1, members: reports } satisfies FlashResult;
  });
}

function checkOptions({ id, ssh, status, rollback, monitor }: FlashCommand): void {
  const usage = (message: string) => new ExitError(message, EXIT.usage);
  if (id !== undefined)
    throw usage(`--all cannot be used with a member ID; remove either ${id} or --all`);
  if (!namesMembers(ssh!))
    throw usage(
      `--all requires %id in the SSH address, but got ${ssh}; use, for example, --ssh pi@%id.local`,
    );
  if (status || rollback)
    throw usage(
      `--${status ? 'status' : 'rollback'} cannot be used with --all; use roost flash ID --ssh ADDRESS --${status ? 'status' : 'rollback'}`,
    );
  if (monitor)
    throw usage(
      '--monitor cannot be used with --all; enable it on one board with roost flash ID --monitor',
    );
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
