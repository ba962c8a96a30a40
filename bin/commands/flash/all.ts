/** `roost flash --all`: makes the whole installation match the swarm file. */

import { findMember, loadSwarm, type SwarmConfig } from '../../../firmware/config/index.ts';
import { flashingOrder } from '../../../tools/flash/flash-all.ts';
import type { FlashReport } from '../../../tools/flash/flash-board.ts';
import { reportNotes } from '../../../tools/flash/program/notes.ts';
import { openReleaseSource } from '../../../tools/flash/release-source.ts';
import { linksText } from '../../../tools/hub/monitor.ts';
import { NewSecrets } from '../../../tools/hub/secrets.ts';
import { usesHub } from '../../../tools/hub/settings.ts';
import { EXIT, ExitError } from '../../errors.ts';
import type { FlashCommand } from './command.ts';
import { completeSecrets } from './hub-secrets.ts';
import { listenForInterruption } from './interruption.ts';
import { lockOut } from './lock-out.ts';
import { type FlashRun, updateMembers } from './members.ts';
import { etcOf } from './one-board.ts';
import { flashPass } from './pass.ts';
import { createFlashReporter } from './reporter.ts';
import { type FlashResult, runAndReport } from './result.ts';

export async function run(command: FlashCommand): Promise<void> {
  checkOptions(command);
  const interruption = listenForInterruption();
  await runAndReport(command, interruption, () =>
    flashSwarm({ command, reporter: createFlashReporter(), signal: interruption.signal }),
  );
}

async function flashSwarm(flashRun: FlashRun): Promise<FlashResult> {
  const { command, reporter } = flashRun;
  const { without = [], dryRun = false } = command;
  const load = (): SwarmConfig => loadSwarm(command.config, { set: command.set });
  const config = load();
  for (const id of without) findMember(config, id);
  const ids = flashingOrder(config.roster, without);
  const hubId = config.hub === undefined || without.includes(config.hub) ? null : config.hub;
  if (config.hub !== undefined && hubId === null)
    reporter.warn(`${config.hub} is the hub, so no broker account is added or revoked`);
  using secrets = new NewSecrets();
  completeSecrets(secrets, command);
  const isMoving = hubId !== null && !usesHub(config);
  // The move to the hub resolves some warnings, such as those about a shared key.
  checkFiles(flashRun, ids, { isQuiet: isMoving });
  await using packages = openReleaseSource(command, reporter);
  await packages.check();
  const request = { ...flashRun, ids, hubId, packages, secrets };
  let { reports, links } = await flashPass({ ...request, lockedOut: [] });
  if (isMoving && !dryRun) checkFiles(flashRun, ids, { isQuiet: false });
  await updateMembers(flashRun, load(), ids);
  const lockedOut = hubId === null || dryRun ? [] : await lockOut(flashRun, load());
  if (lockedOut.length > 0) {
    const { reports: later } = await flashPass({ ...request, lockedOut });
    reports = reports.map((first, at) => (later[at]!.verdict === 'good' ? later[at]! : first));
    reporter.log(`done: revoke the broker account of ${lockedOut.join(', ')}`);
  }
  reporter.log(summary(reports));
  if (links.length === 0) return { schemaVersion: 1, members: reports };
  if (config.notify === undefined)
    reporter.log(
      `notifications are off; to get alarms on your phone, set notify in ${command.config}`,
    );
  return { schemaVersion: 1, members: reports, links, text: linksText(links) };
}

/** Throws a ConfigError if a member's files cannot be deployed. */
function checkFiles(
  { command, reporter }: FlashRun,
  ids: readonly string[],
  { isQuiet }: { readonly isQuiet: boolean },
): void {
  // Only the messages are kept, because each member's program may be large.
  const checked = ids.map((id) => {
    const { warnings, program } = etcOf(command, id);
    return { warnings, leftOut: program.leftOut, exposed: program.exposed };
  });
  if (isQuiet) return;
  for (const warning of new Set(checked.flatMap(({ warnings }) => warnings)))
    reporter.warn(warning);
  reportNotes(checked, command.dryRun ?? false, reporter);
}

function checkOptions({ id, status, rollback, monitor }: FlashCommand): void {
  const usage = (message: string) => new ExitError(message, EXIT.usage);
  if (id !== undefined)
    throw usage(`--all cannot be used with a member ID; remove either ${id} or --all`);
  if (status || rollback)
    throw usage(
      `--${status ? 'status' : 'rollback'} cannot be used with --all; use roost flash ID --${status ? 'status' : 'rollback'}`,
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
