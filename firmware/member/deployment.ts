/**
 * Describes the deployment from which a member runs, using the files that the guard keeps. If only the
 * program differs, the guard switches deployments under a running member (docs/reference/deployment.md).
 */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, realpathSync, statSync, watch } from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import type { Software } from '../../src/runtime/software.ts';
import { attempt } from '../platform/errors.ts';
import type { BoardConfig } from '../settings/swarm-config.ts';
import { installedProgramId, PROGRAM_LIST } from '../update/board-program.ts';

type Deployment = Omit<Software, 'version' | 'settings'>;

const MAX_REASON_CHARACTERS = 200;
/** Each line of the program's list begins with a SHA-256 and two characters. */
const PATH_COLUMN = 66;

/** Empty unless the swarm file is part of a readable deployment. */
export function readDeployment(swarmFile: string, board: BoardConfig | undefined): Deployment {
  const place = locateDeployment(swarmFile);
  return (place && attempt(() => describe(place, board))) ?? {};
}

function describe({ root, etc, number }: DeploymentPlace, board?: BoardConfig): Deployment {
  const installedAtMs = installationTime(etc);
  const program = installedProgramId(etc);
  const rolledBack = rollbackReason(join(root, 'deployments'), installedAtMs);
  const sentAtMs = (name: string): number => Math.round(statSync(join(etc, name)).mtimeMs);
  return {
    deployment: number,
    installedAtMs,
    settingsAtMs: sentAtMs('member.env'),
    ...(program && { programAtMs: sentAtMs(PROGRAM_LIST) }),
    ...(program && board && { program, programGroup: programGroup(etc, board) }),
    ...(existsSync(join(root, 'trial')) && { trial: true }),
    ...(rolledBack && { rolledBack }),
  };
}

/** Every deployment creates this file, although a copy keeps the modification time. */
function installationTime(etc: string): number {
  const { birthtimeMs, ctimeMs } = statSync(join(etc, 'member.env'));
  return Math.round(birthtimeMs || ctimeMs);
}

/** Only a later deployment counts, because undoing a rollback marks the earlier one. */
function rollbackReason(deployments: string, installedAtMs: number): string | null {
  for (const name of readdirSync(deployments)) {
    const mark = join(deployments, name, 'rolled-back');
    if (existsSync(mark) && installationTime(join(deployments, name, 'etc')) > installedAtMs)
      return readFileSync(mark, 'utf8').split('\n')[0]!.slice(0, MAX_REASON_CHARACTERS);
  }
  return null;
}

/** Covers only what selects files: other arguments may differ between robots, or be secret. */
function programGroup(etc: string, board: BoardConfig): string {
  const list = readFileSync(join(etc, PROGRAM_LIST), 'utf8');
  const paths = new Set(list.split('\n').map((line) => line.slice(PATH_COLUMN)));
  const command = board.kind === 'program' ? board.program : [];
  const entries = command
    .map((word) => normalize(word.replace(/^--[\w-]+=/, '')))
    .filter((word, at, words) => paths.has(word) || words[at - 1] === '-m');
  const files = 'files' in board && board.files;
  const requirements = 'requirements' in board && board.requirements;
  const text = JSON.stringify([entries, files || [], requirements || null]);
  return createHash('sha256').update(text).digest('hex').slice(0, 6);
}

interface DeploymentPlace {
  /** The folder with the link `current`. */
  readonly root: string;
  readonly etc: string;
  readonly number: number;
}

/** Null unless the swarm file is part of a readable deployment. */
function locateDeployment(swarmFile: string): DeploymentPlace | null {
  const etc = attempt(() => realpathSync(dirname(swarmFile))) ?? '';
  const [, root, number] = /^(.*)\/deployments\/(\d+)\/etc$/.exec(etc) ?? [];
  return root === undefined ? null : { root, etc, number: Number(number) };
}

/**
 * Calls `onSwitch` for one switch at a time. Returns null if switches cannot be noticed, in which
 * case the guard restarts the member.
 */
export function watchDeployment(
  swarmFile: string,
  onSwitch: (number: number) => Promise<void>,
): { readonly first: number; close(): void } | null {
  const place = locateDeployment(swarmFile);
  if (place === null) return null;
  let followed = place.number;
  const follow = async (): Promise<void> => {
    const number = locateDeployment(swarmFile)?.number ?? followed;
    if (number === followed) return;
    followed = number;
    await onSwitch(number);
  };
  let following = Promise.resolve();
  const onChange = (): void => {
    following = following.then(follow);
  };
  const watcher = attempt(() => watch(place.root, { persistent: false }, onChange));
  if (watcher === null) return null;
  // The guard also restarts a member that misses a switch.
  watcher.on('error', () => {});
  return { first: place.number, close: () => watcher.close() };
}
