/** Runs `roost flash` through a shell, local or over SSH, and prints the result. */

import { stripVTControlCharacters } from 'node:util';
import { ConfigError, commandFor, quoted, setFlashMethod } from '../../firmware/index.ts';
import { formatBytes, plural } from '../../src/common/format.ts';
import { mainBroker } from '../broker/hub-settings.ts';
import { usageError } from '../cli/errors.ts';
import type { BoardShell } from '../shell/board-shell.ts';
import { openLocalShell, openShell } from '../shell/open-shell.ts';
import { checkAddresses, namesMembers } from '../shell/ssh/known-address.ts';
import { allZones, type SwarmFile, selectedZone } from '../swarm-file/swarm-file.ts';
import type { FlashReport } from './board/board-plan.ts';
import { type Facts, healthText, requireBoardOf } from './board/facts.ts';
import { Guard, type Verdict } from './board/guard.ts';
import { rollBack } from './board/installed-board.ts';
import type { FlashOptions } from './context.ts';
import { idOf, type ShellRun } from './context.ts';
import { flashSwarm, withBoard } from './flash-swarm.ts';
import { bridgeStatus, monitorPage, pageText } from './hub/monitor.ts';
import { programVersion } from './program/program-files.ts';
import type { FlashResult } from './result.ts';
import { runAndReport } from './result.ts';
import { etcOf, isHub } from './run/load.ts';
import { uninstall } from './uninstall.ts';

type OpenShell = (id: string, file: SwarmFile, signal: AbortSignal) => Promise<BoardShell>;

/** `roost flash ID` over SSH: flashes one board, or the whole swarm with --all. */
export async function overSsh(command: FlashOptions): Promise<void> {
  const { all, ssh, without = [] } = command;
  if (ssh === undefined && command.uninstall && !all) requireListed(command, idOf(command));
  if (ssh === undefined) checkAddresses(command, all ? null : idOf(command), without);
  else if (all && command.id === undefined && !namesMembers(ssh))
    throw usageError(
      `--all requires %id in the SSH address, but got ${ssh}; use, for example, --ssh pi@%id.local`,
    );
  if (ssh !== undefined)
    setFlashMethod({
      option: `--ssh ${quoted(ssh)}`,
      id: namesMembers(ssh) ? undefined : command.id,
    });
  if (all) checkAllOptions(command);
  const open: OpenShell = (id, file, signal) => openShell({ ...file, ssh }, id, signal);
  await runWithShell(command, open, all ? allBoards : oneBoard);
}

function requireListed(command: FlashOptions, id: string): void {
  if (allZones(command).some(({ boards }) => boards.has(id))) return;
  throw usageError(
    `${command.config} has no line for ${id}; to uninstall its board, add --ssh user@host`,
  );
}

/** `roost flash ID --here`: installs the firmware on this machine. */
export function here(command: FlashOptions): Promise<void> {
  if (command.id !== undefined) setFlashMethod({ option: '--here', id: command.id });
  return runWithShell(command, (_id, _file, signal) => openLocalShell(signal), oneBoard);
}

function checkAllOptions({ id, status, rollback, monitor }: FlashOptions): void {
  if (id !== undefined)
    throw usageError(`--all cannot be used with a member ID; remove either ${id} or --all`);
  if (status || rollback)
    throw usageError(
      `--${status ? 'status' : 'rollback'} cannot be used with --all; use ${commandFor('flash', 'ID', status ? '--status' : '--rollback')}`,
    );
  if (monitor)
    throw usageError(
      `--monitor cannot be used with --all; enable it on one board with ${commandFor('flash', 'ID', '--monitor')}`,
    );
}

/** `open` is called only after all local checks have passed. */
function runWithShell(command: FlashOptions, open: OpenShell, act: typeof oneBoard): Promise<void> {
  return runAndReport(command, (terminal) =>
    act({
      ...terminal,
      open(id, file) {
        // ssh and sudo may ask for a password.
        terminal.reporter.clear();
        return open(id, file, terminal.signal);
      },
      rotateKey: async (...args) => (await import('../rotate/action.ts')).rotateWithout(...args),
    }),
  );
}

async function oneBoard(run: ShellRun): Promise<FlashResult> {
  const { options: command } = run;
  const id = idOf(command);
  if (command.uninstall) return { schemaVersion: 1, ...(await uninstall(run, id))[0]! };
  if (command.status) {
    const status = await withBoard(run, id, (shell) => boardStatus(shell, command, id));
    return { schemaVersion: 1, verdict: 'status', ...status };
  }
  if (command.rollback) {
    const request = { id, waitMs: command.waitMs, ...run.reporter };
    const now = await withBoard(run, id, (shell) => rollBack({ ...request, shell }));
    return { schemaVersion: 1, verdict: 'rolled-back', ...now };
  }
  const { reports } = await flashSwarm(run, id);
  return { schemaVersion: 1, ...reports[0]! };
}

async function allBoards(run: ShellRun): Promise<FlashResult> {
  const { options, reporter } = run;
  if (options.uninstall) return { schemaVersion: 1, members: await uninstall(run, null) };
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

export async function boardStatus(
  shell: BoardShell,
  command: FlashOptions,
  id: string,
): Promise<FlashResult> {
  const guard = await Guard.of(shell);
  const facts = await guard.facts();
  const verdict: Verdict = guard.isInstalled ? await guard.result() : { end: 'none' };
  const { current, previous, trial, arch, freeKib, health, program } = facts;
  const rows: [string, string][] = [
    [
      'member',
      facts.id === null ? 'none yet' : `${facts.role} ${[facts.id, ...facts.pads].join(', ')}`,
    ],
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
  requireBoardOf(id, shell, facts);
  const page = facts.kept.monitor ? await monitorPage(shell, monitorHost(command, id)) : null;
  const { links = [], fingerprint = null } = page ?? {};
  const bridge = facts.kept.monitor ? await bridgeStatus(shell) : null;
  for (const link of links) rows.push(['page', link]);
  if (fingerprint !== null) rows.push(['page cert', `SHA-256 ${fingerprint}`]);
  if (bridge !== null) rows.push(['bridge', bridge]);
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
    links,
    fingerprint,
    bridge,
    text: rows.map(([name, text]) => `${name.padEnd(10)}  ${text}`).join('\n'),
  };
}

/** Null if only the board knows its address. */
function monitorHost(command: FlashOptions, id: string): string | null {
  const zone = selectedZone(command, { member: id });
  return isHub(zone, id) ? mainBroker(zone)!.host : null;
}

function verdictText(verdict: Verdict): string {
  if (verdict.end === 'rolled-back') return `rolled back: ${verdict.reason}`;
  return { good: 'passed', trial: 'in progress', none: 'none' }[verdict.end];
}

/** The board's program, compared with the one on this machine. No row if neither has one. */
export function programRows(
  { program }: Pick<Facts, 'program'>,
  command: FlashOptions,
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
