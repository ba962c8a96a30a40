/** `roost flash --all`: makes the whole installation match the swarm file. */

import { stripVTControlCharacters } from 'node:util';
import {
  findMember,
  loadSwarm,
  loadZones,
  readSource,
  type SwarmConfig,
} from '../../../firmware/config/index.ts';
import { errorMessage } from '../../../src/runtime/format.ts';
import { usesHub } from '../../../tools/broker/hub-settings.ts';
import { namedBoards } from '../../../tools/flash/flash-all.ts';
import type { FlashReport } from '../../../tools/flash/flash-board.ts';
import { reportNotes } from '../../../tools/flash/program/notes.ts';
import { openReleaseSource } from '../../../tools/flash/release-source.ts';
import { clearRetained, leavers } from '../../../tools/hub/leavers.ts';
import { linksText } from '../../../tools/hub/monitor.ts';
import { NewSecrets } from '../../../tools/hub/secrets.ts';
import { EXIT, ExitError } from '../../errors.ts';
import type { FlashCommand } from './command.ts';
import { completeSecrets } from './hub-secrets.ts';
import { listenForInterruption } from './interruption.ts';
import { lockOut } from './lock-out.ts';
import { type FlashRun, updateMembers } from './members.ts';
import { etcOf } from './one-board.ts';
import { flashPass, type PassResult } from './pass.ts';
import { createFlashReporter, SILENT } from './reporter.ts';
import { type FlashResult, runAndReport } from './result.ts';

export async function run(command: FlashCommand): Promise<void> {
  checkOptions(command);
  const interruption = listenForInterruption();
  await runAndReport(command, interruption, () =>
    flashSwarm({ command, reporter: createFlashReporter(), signal: interruption.signal }),
  );
}

/** With a hub, all zones are one installation, and the hub's zone comes first. */
async function flashSwarm(flashRun: FlashRun): Promise<FlashResult> {
  const { command, reporter } = flashRun;
  const { config: path, set, without = [] } = command;
  const hasHub = readSource(path).value.hub !== undefined;
  const zones = hasHub ? loadZones(path, { set }) : [loadSwarm(path, { set })];
  const { hub = null, notify } = zones[0]!;
  for (const id of without) findMember(zones.find(({ boards }) => boards.has(id)) ?? zones[0]!, id);
  const hubId = hub === null || without.includes(hub) ? null : hub;
  if (hubId !== hub) reporter.warn(`${hub} is the hub, so no broker account is added or revoked`);
  const isHome = ({ boards }: SwarmConfig): number => Number(boards.has(hub ?? ''));
  const commands = zones
    .toSorted((a, b) => isHome(b) - isHome(a))
    .map(
      ({ zone, boards }): FlashCommand =>
        zones.length === 1
          ? command
          : {
              ...command,
              set: [...set, `zone=${zone}`],
              without: without.filter((id) => boards.has(id)),
            },
    );
  // A dry run checks the later zones before the first one changes.
  for (const later of command.dryRun ? [] : commands.slice(1))
    await flashZone({ ...flashRun, command: { ...later, dryRun: true }, reporter: SILENT }, hubId);
  const results: PassResult[] = [];
  for (const one of commands) results.push(await flashZone({ ...flashRun, command: one }, hubId));
  const members = results.flatMap(({ reports }) => reports);
  const { links } = results[0]!;
  reporter.log(summary(members));
  if (hub === null) return { schemaVersion: 1, members };
  const notLockedOut = loadZones(path, { set }).filter(usesHub).flatMap(leavers);
  if (links.length === 0) return { schemaVersion: 1, members, links, notLockedOut };
  if (notify === undefined)
    reporter.log(`notifications are off; to get alarms on your phone, set notify in ${path}`);
  const text = linksText(links);
  return {
    schemaVersion: 1,
    members,
    links,
    notLockedOut,
    text: process.stdout.isTTY ? text : stripVTControlCharacters(text),
  };
}

async function flashZone(flashRun: FlashRun, hubId: string | null): Promise<PassResult> {
  const { command, reporter } = flashRun;
  const { without = [], dryRun = false } = command;
  const load = (): SwarmConfig => loadSwarm(command.config, { set: command.set });
  const config = load();
  const ids = namedBoards(config, without);
  using secrets = new NewSecrets();
  completeSecrets(secrets, command, { updatesBroker: hubId !== null });
  const isMoving = hubId !== null && !usesHub(config);
  // The move to the hub resolves some warnings, such as those about a shared key.
  checkFiles(flashRun, ids, { isQuiet: isMoving });
  await using packages = openReleaseSource(command, reporter);
  await packages.check();
  const request = { ...flashRun, ids, hubId, packages, secrets };
  const first = await flashPass({ ...request, lockedOut: [] });
  if (isMoving && !dryRun) checkFiles(flashRun, ids, { isQuiet: false });
  await updateMembers(flashRun, load(), ids);
  const lockedOut = hubId === null || dryRun ? [] : await lockOut(flashRun, load(), first.replaced);
  if (lockedOut.length === 0) return first;
  // The second pass deletes the accounts, and stores the new key in each board's configuration.
  const second = await flashPass({ ...request, lockedOut });
  reporter.log(`done: revoke the broker account of ${lockedOut.join(', ')}`);
  await clearRetained(load(), lockedOut).catch((error: unknown) =>
    reporter.warn(
      `${errorMessage(error)}; to take ${lockedOut.join(', ')} off the page, run: roost clean --force`,
    ),
  );
  const reports = second.reports.map((one, at) =>
    one.verdict === 'good' ? one : first.reports[at]!,
  );
  return { ...second, reports };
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
