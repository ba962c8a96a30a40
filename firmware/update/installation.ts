/**
 * The member's read-only view of the releases installed on its board, and of the guard's result for
 * an update (docs/run/board.md).
 */

import { existsSync, statSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PHASES, type Phase } from './progress.ts';
import { SUMS_FILE } from './release.ts';
import { sha256OfFile } from './sha256.ts';
import { readSums } from './sums.ts';

const RESULT_FILE = 'update-result';

/** The guard's report on the last update that it processed. */
interface UpdateResult {
  readonly order: string;
  readonly phase: Phase;
  readonly reason: string | null;
}

export class BoardInstallation {
  private readonly root: string;
  private readonly folder: string;
  private readonly user: number;

  /** ROOST_ROOT prefixes all board paths, for tests. `user` is the member's uid. */
  constructor(env: NodeJS.ProcessEnv = process.env, user = process.getuid?.() ?? 0) {
    this.root = env.ROOST_ROOT || '/';
    this.folder = join(this.root, 'opt/roost');
    this.user = user;
  }

  /** True if this machine runs an installed release. */
  get isBoard(): boolean {
    return existsSync(join(this.folder, 'current'));
  }

  /**
   * If true, the member could edit its swarm file, so the guard distrusts the release key in it.
   */
  get ownsSwarmFile(): boolean {
    const file = statSync(join(this.folder, 'current/etc/swarm.yaml'), { throwIfNoEntry: false });
    return this.user !== 0 && file?.uid === this.user;
  }

  /** True if a time server has set the clock since boot. */
  get isClockSet(): boolean {
    return existsSync(join(this.root, 'run/systemd/timesync/synchronized'));
  }

  /**
   * The subset of `wanted` that installed releases already contain, so an update can skip it. Each
   * file is hashed: a list may have arrived without its files, and SD cards corrupt data.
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

  /** Null until the guard has written a result. */
  async result(): Promise<UpdateResult | null> {
    const [own, verdict] = await Promise.all([this.text(RESULT_FILE), this.text('result')]);
    return readResult(own, verdict);
  }

  private text(name: string): Promise<string> {
    return readFile(join(this.folder, name), 'utf8').catch(() => '');
  }
}

/**
 * Parses the guard's result. `text` has KEY=VALUE lines: order, phase, deployment and reason.
 * `verdict` is the outcome of the last trial, `good 4` or `rolled-back 4 REASON`, and applies only
 * if it names the same deployment.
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
