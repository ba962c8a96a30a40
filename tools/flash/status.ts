/** The output of `roost flash ID --status`. */

import { ConfigError } from '../../firmware/index.ts';
import { formatBytes, plural } from '../../src/common/format.ts';
import { mainBroker } from '../broker/hub-settings.ts';
import type { BoardShell } from '../shell/board-shell.ts';
import { selectedZone } from '../swarm-file/swarm-file.ts';
import { type Facts, healthText, requireBoardOf } from './board/facts.ts';
import { Guard, type Verdict } from './board/guard.ts';
import type { FlashOptions } from './context.ts';
import { bridgeStatus, monitorPage } from './hub/monitor.ts';
import { programVersion } from './program/program-files.ts';
import type { FlashResult } from './result.ts';
import { etcOf, isHub } from './run/member-etc.ts';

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
