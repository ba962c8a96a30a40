/** Flashes, inspects or rolls back one board through a shell on it, local or over ssh. */

import { loadSwarm, readSource, type SwarmConfig } from '../../../firmware/config/index.ts';
import { ConfigError } from '../../../firmware/index.ts';
import { formatBytes, plural } from '../../../src/runtime/format.ts';
import { usesHub } from '../../../tools/broker/hub-settings.ts';
import type { BoardShell } from '../../../tools/flash/board-shell.ts';
import { type Etc, etcFilesOf } from '../../../tools/flash/etc-files.ts';
import { type Facts, healthText, type PreservedSettings } from '../../../tools/flash/facts.ts';
import { flashBoard } from '../../../tools/flash/flash-board.ts';
import { FlashError } from '../../../tools/flash/flash-error.ts';
import type { Verdict } from '../../../tools/flash/guard.ts';
import { shippedGuard } from '../../../tools/flash/guard-files.ts';
import { readBoardStatus, rollBack } from '../../../tools/flash/installed-board.ts';
import {
  monitorLines,
  NEW_MONITOR_OPTIONS,
  networkAddress,
} from '../../../tools/flash/monitor-address.ts';
import { reportNotes } from '../../../tools/flash/program/notes.ts';
import { type Program, programVersion } from '../../../tools/flash/program-files.ts';
import { openReleaseSource, type ReleaseSource } from '../../../tools/flash/release-source.ts';
import { hubMonitor } from '../../../tools/hub/monitor.ts';
import { NewSecrets } from '../../../tools/hub/secrets.ts';
import { EXIT, ExitError } from '../../errors.ts';
import { DeploymentBase } from './base.ts';
import type { FlashCommand } from './command.ts';
import { completeSecrets, keepSecrets } from './hub-secrets.ts';
import { listenForInterruption } from './interruption.ts';
import { planMembers, updateMembers } from './members.ts';
import { compareNetworks } from './plan.ts';
import { createFlashReporter, type FlashReporter } from './reporter.ts';
import { type FlashResult, runAndReport } from './result.ts';

/** `open` connects to the board. It is called only after all local checks have passed. */
export async function flashOne(
  command: FlashCommand,
  open: (id: string, signal: AbortSignal) => Promise<BoardShell>,
): Promise<void> {
  const interruption = listenForInterruption();
  await runAndReport(command, interruption, async () => {
    const reporter = createFlashReporter();
    const id = idOf(command);
    using secrets = new NewSecrets();
    completeSecrets(secrets, command);
    const etc = etcOf(command, id);
    await using packages = openReleaseSource(command, reporter);
    await packages.check();
    const shell = await open(id, interruption.signal);
    try {
      if (!command.status && !command.rollback) keepSecrets(secrets, { command, reporter });
      return await carryOut(command, etc, shell, packages, reporter, interruption.signal);
    } finally {
      await shell.close();
    }
  });
}

/** Rejects with a FlashError or a ConfigError. `etc` was built before connecting. */
async function carryOut(
  command: FlashCommand,
  etc: Etc,
  shell: BoardShell,
  packages: ReleaseSource,
  reporter: FlashReporter,
  signal: AbortSignal,
): Promise<FlashResult> {
  const guard = shippedGuard();
  if (command.status)
    return { schemaVersion: 1, verdict: 'status', ...(await boardStatus(shell, command, etc.id)) };
  if (command.rollback) {
    const now = await rollBack({ shell, guard, id: etc.id, waitMs: command.waitMs, ...reporter });
    return { schemaVersion: 1, verdict: 'rolled-back', ...now };
  }
  for (const warning of etc.warnings) reporter.warn(warning);
  reportNotes([etc.program], command.dryRun ?? false, reporter);
  for (const moved of etc.moved) reporter.log(moved);
  const flashRun = { command, reporter, signal };
  const etcFor = (id: string, kept: PreservedSettings): Etc =>
    etcOf(command, id, kept, etc.program);
  const base = new DeploymentBase(flashRun, etc.zones[0]!);
  const { facts } = await readBoardStatus(shell, guard);
  if (etc.zones[0]!.hub !== undefined) await compareNetworks(shell, etc);
  await base.check([{ id: etc.id, shell, facts }], etcFor);
  await planMembers(flashRun, etc.zones, [shell]);
  const report = await flashBoard({
    shell,
    id: etc.id,
    etcFor: (kept) => base.recordEtc(etcFor(etc.id, kept)),
    guard,
    release: packages.of,
    waitMs: command.waitMs,
    dryRun: command.dryRun ?? false,
    force: command.force ?? false,
    log: reporter.log,
    warn: reporter.warn,
    onBytes: reporter.onBytes,
  });
  base.recordSuccess(etc.id);
  const zone = loadSwarm(command.config, { set: command.set, member: etc.id });
  await updateMembers(flashRun, zone, [etc.id]);
  if (zone.hub !== undefined)
    reporter.log('only roost flash --all sets up the broker and its accounts on the hub');
  if (command.monitor && !command.dryRun && !isHub(zone, etc.id)) {
    const { settings } = (await readBoardStatus(shell, guard)).facts.kept;
    const options = settings.ROOST_MONITOR_OPTIONS ?? '';
    for (const line of monitorLines(await networkAddress(shell), options)) reporter.log(line);
  }
  return { schemaVersion: 1, ...report };
}

function isHub(config: SwarmConfig, id: string): boolean {
  return config.hub === id && usesHub(config);
}

/** Builds the board's configuration from local files only. Throws a ConfigError. */
export function etcOf(
  command: FlashCommand,
  id: string,
  onBoard?: PreservedSettings,
  program?: Program,
): Etc {
  const { config, set, status, rollback, wifiPasswordFile } = command;
  const runsHub =
    readSource(config).value.hub === id && isHub(loadSwarm(config, { set, member: id }), id);
  if (runsHub && command.monitor === false)
    throw new ExitError(
      `${id} is the hub, which always runs the monitor; remove --no-monitor`,
      EXIT.usage,
    );
  const kept = runsHub ? hubMonitor(onBoard) : onBoard;
  const { monitor = kept?.monitor } = command;
  const isInspection = status === true || rollback === true;
  return etcFilesOf({
    config,
    set,
    id,
    monitor,
    settings: {
      // A monitor that already runs is never opened to the network unasked.
      ...(monitor && !kept?.monitor && { ROOST_MONITOR_OPTIONS: NEW_MONITOR_OPTIONS }),
      ...kept?.settings,
    },
    isInspection,
    wifiPasswordFile,
    program,
  });
}

/** Checks the options for a single board, and returns the member's id. */
export function idOf({ id, all, status, rollback, dryRun }: FlashCommand): string {
  const modes = [status && '--status', rollback && '--rollback', dryRun && '--dry-run'].filter(
    Boolean,
  );
  if (modes.length > 1)
    throw new ExitError(`${modes.join(' and ')} cannot be used together; choose one`, EXIT.usage);
  if (all)
    throw new ExitError(
      '--all requires an SSH address for every board; use --ssh user@%id.local',
      EXIT.usage,
    );
  if (id !== undefined) return id;
  throw new ExitError('a member ID is required: roost flash ID', EXIT.usage);
}

export async function boardStatus(
  shell: BoardShell,
  command: FlashCommand,
  id: string,
): Promise<FlashResult> {
  const { facts, verdict } = await readBoardStatus(shell, shippedGuard());
  const { current, previous, trial, arch, freeKib, health, program } = facts;
  const rows: [string, string][] = [
    ['member', facts.id === null ? 'none yet' : `${facts.role} ${facts.id}`],
    [
      'running',
      current === null ? 'no firmware yet' : `${current.release}, deployment ${current.deployment}`,
    ],
    ...programRows(facts, command, id),
    [
      'previous',
      previous === null
        ? 'none (cannot roll back)'
        : `${previous.release ?? 'unknown release'}, deployment ${previous.deployment}`,
    ],
    ...(trial === null ? [] : [['checking', `deployment ${trial}`] as [string, string]]),
    ['last check', verdictText(verdict)],
    ['health', healthText(health)],
    ...(health.lostlinks ? [['links down', health.lostlinks] as [string, string]] : []),
    [
      'board',
      `${arch}, ${freeKib === null ? 'free space unknown' : `${formatBytes(freeKib * 1024)} free`}`,
    ],
  ];
  if (facts.id !== null && facts.id !== id)
    throw new FlashError(
      'refused',
      `${shell.shown}: this board is ${facts.id}, not ${id}; check the address`,
    );
  return {
    id,
    board: shell.shown,
    current,
    program,
    previous,
    trial,
    lastTrial: verdict,
    health,
    freeKib,
    arch,
    text: rows.map(([name, text]) => `${name.padEnd(10)}  ${text}`).join('\n'),
  };
}

function verdictText(verdict: Verdict): string {
  if (verdict.end === 'rolled-back') return `rolled back: ${verdict.reason}`;
  return { good: 'passed', trial: 'in progress', none: 'none' }[verdict.end];
}

/** The board's program, compared with the one on this machine. No row if neither has one. */
export function programRows(
  { program }: Pick<Facts, 'program'>,
  command: FlashCommand,
  id: string,
): [string, string][] {
  const onBoard =
    program === null ? 'none deployed' : `${program.version}, ${plural(program.files, 'file')}`;
  try {
    const local = programVersion(etcOf({ ...command, status: false }, id).program.files);
    if (local === (program?.version ?? null))
      return local === null ? [] : [['program', `${onBoard}, same as on this machine`]];
    const here = local === null ? 'no program' : `version ${local}`;
    return [['program', `${onBoard}; this machine has ${here}`]];
  } catch (error) {
    if (!(error instanceof ConfigError)) throw error;
    return [
      ['program', `${onBoard}; the version on this machine cannot be deployed: ${error.message}`],
    ];
  }
}
