/**
 * A swarm on a laptop and a board of it, for tests of `roost flash` over ssh: the real command against a real sshd and the
 * real guard; the board's root is a folder, and its systemctl a script.
 */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach } from 'vitest';
import { type Outcome, roost } from '../../bin/run-roost.ts';
import { type FakeReleaseOptions, makeRelease } from '../../support/fake-release.ts';
import { writeSwarm } from '../../support/owner-folder.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { type SshBoard, startSshBoard } from '../../support/ssh-server.ts';

/** Nothing here is about how quick the machine is. */
export const TIMEOUT_MS = 60_000;

const scratch = scratchFolder();
let count = 0;
export let board: SshBoard;
/** With a swarm file, a key and a master. */
export let orchard: string;

export async function openBoard(): Promise<void> {
  const folder = join(scratch, `${count++}`);
  orchard = join(folder, 'orchard');
  writeSwarm(orchard, { swarm: 'orchard' }, { master: true });
  board = await startSshBoard(join(folder, 'board'));
}

export const closeBoard = (): Promise<void> => board.dispose();

/** A board for each test. */
export function eachItsBoard(): void {
  beforeEach(openBoard);
  afterEach(closeBoard);
}

/** A release beside the swarm file, by its name there. */
export function release(name: string, options?: FakeReleaseOptions): string {
  return makeRelease(join(orchard, name), options);
}

export function flash(...argv: string[]): Promise<Outcome> {
  const way = argv.includes('--ssh') ? [] : ['--ssh', board.address];
  return roost(['flash', ...way, ...argv], { cwd: orchard, env: { ROOST_SSH: board.client } });
}

/** All that is on the board, but for what merely runs. */
export function snapshot(): string {
  const hash = createHash('sha256');
  for (const path of readdirSync(board.root, { recursive: true, encoding: 'utf8' }).sort()) {
    if (path === 'run' || path.startsWith('run/')) continue;
    const at = join(board.root, path);
    hash.update(`${path}\n`);
    if (existsSync(at) && statSync(at).isFile()) hash.update(readFileSync(at));
  }
  return hash.digest('hex');
}

export const current = () =>
  readFileSync(join(board.root, 'opt/roost/current/release/manifest.json'), 'utf8');
export const health = () => readFileSync(join(board.root, 'run/roost/health'), 'utf8');
