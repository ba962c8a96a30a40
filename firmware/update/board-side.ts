/** What a member can see of its board's releases, and of what the guard made of an update (docs/run/board.md). */

import { existsSync, statSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PHASES, type Phase } from './progress.ts';
import { SUMS_FILE } from './release.ts';
import { sha256OfFile } from './sha256.ts';
import { readSums } from './sums.ts';

export const RESULT_FILE = 'update-result';

/** What the guard tells of the update that it took last. */
export interface UpdateResult {
  readonly order: string;
  readonly phase: Phase;
  readonly reason: string | null;
}

export class BoardSide {
  private readonly root: string;
  private readonly folder: string;
  private readonly user: number;

  /** ROOST_ROOT stands before all paths of a board, for tests. `user`: as whom the member runs. */
  constructor(env: NodeJS.ProcessEnv = process.env, user = process.getuid?.() ?? 0) {
    this.root = env.ROOST_ROOT || '/';
    this.folder = join(this.root, 'opt/roost');
    this.user = user;
  }

  /** Releases are kept here, and one of them runs. */
  get isBoard(): boolean {
    return existsSync(join(this.folder, 'current'));
  }

  /** The member could change its own swarm file, so the guard does not believe the release key in it. */
  get ownsSwarmFile(): boolean {
    const file = statSync(join(this.folder, 'current/etc/swarm.yaml'), { throwIfNoEntry: false });
    return this.user !== 0 && file?.uid === this.user;
  }

  /** A time server has set the clock of this board since it started. */
  get isClockSet(): boolean {
    return existsSync(join(this.root, 'run/systemd/timesync/synchronized'));
  }

  /**
   * Which of these an update needs not bring: files of the board's releases that really are what their hash says. Lists
   * alone prove nothing: one may have come without its files, and a card loses some.
   */
  async hashesOf(wanted: ReadonlySet<string>): Promise<Set<string>> {
    const releases = join(this.folder, 'releases');
    const found = new Set<string>();
    for (const name of await readdir(releases).catch(() => [])) {
      const list = await readFile(join(releases, name, SUMS_FILE)).catch(() => Buffer.alloc(0));
      const files = readSums(list);
      if (typeof files === 'string') continue;
      for (const { sha256, path } of files) {
        if (!wanted.has(sha256) || found.has(sha256)) continue;
        const isRight = await sha256OfFile(join(releases, name, path)).then(
          (real) => real === sha256,
          () => false,
        );
        if (isRight) found.add(sha256);
      }
    }
    return found;
  }

  /** Null as long as there is none. */
  async result(): Promise<UpdateResult | null> {
    const [own, verdict] = await Promise.all([this.text(RESULT_FILE), this.text('result')]);
    return readResult(own, verdict);
  }

  private text(name: string): Promise<string> {
    return readFile(join(this.folder, name), 'utf8').catch(() => '');
  }
}

/**
 * `text`: KEY=VALUE lines, order, phase, deployment and reason. `verdict`: of the trial that was last, `good 4` or
 * `rolled-back 4 REASON`; it counts when it is about that deployment.
 */
export function readResult(text: string, verdict: string): UpdateResult | null {
  const lines = text.split('\n').map((line): [string, string] => {
    const at = line.indexOf('=');
    return [line.slice(0, Math.max(0, at)), line.slice(at + 1)];
  });
  const { order, phase, deployment, reason } = Object.fromEntries(lines);
  const known = PHASES.find((one) => one === phase);
  if (order === undefined || known === undefined) return null;
  const [, end, number, why] = /^(good|rolled-back) (\d+)(?: (.*))?$/m.exec(verdict) ?? [];
  if (known === 'trial' && number !== undefined && number === deployment) {
    return { order, phase: end === 'good' ? 'good' : 'rolled-back', reason: why || null };
  }
  return { order, phase: known, reason: reason || null };
}
