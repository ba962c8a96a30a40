/**
 * The member's read-only view of the releases and the program on its board, and of the guard's
 * result for an update (docs/reference/deployment.md).
 */

import { existsSync, statSync } from 'node:fs';
import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { PHASES, type Phase } from './progress.ts';
import { SUMS_FILE, sha256OfFile } from './release.ts';
import { type ListKind, listName, readSums } from './sums.ts';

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

  /** The subset of `wanted` that installed releases contain, so an update can skip it. */
  async hashesOf(wanted: ReadonlySet<string>): Promise<Set<string>> {
    const releases = join(this.folder, 'releases');
    const missing = new Set(wanted);
    for (const name of await readdir(releases).catch(() => [])) {
      const found = await intactFiles(join(releases, name), 'release', missing);
      for (const sha256 of found.keys()) missing.delete(sha256);
    }
    return new Set([...wanted].filter((sha256) => !missing.has(sha256)));
  }

  /** The subset of `wanted` that the running program contains. */
  async programHashesOf(wanted: ReadonlySet<string>): Promise<Set<string>> {
    const found = await intactFiles(join(this.folder, 'current/etc'), 'program', wanted);
    return new Set(found.keys());
  }

  /** The unverified checksum list of an installed release, or null. */
  sumsOf(release: string): Promise<Buffer | null> {
    return readFile(join(this.folder, 'releases', release, SUMS_FILE)).catch(() => null);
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
 * Finds wanted files among those that a folder's list names, and returns their paths by hash. Each
 * file is hashed: a list may have arrived without its files, and SD cards corrupt data.
 */
export async function intactFiles(
  folder: string,
  kind: ListKind,
  wanted: ReadonlySet<string>,
): Promise<Map<string, string>> {
  const list = await readFile(join(folder, listName(kind))).catch(() => Buffer.alloc(0));
  const files = readSums(list, kind);
  const found = new Map<string, string>();
  for (const { sha256, path } of typeof files === 'string' ? [] : files) {
    if (!wanted.has(sha256) || found.has(sha256)) continue;
    const actual = await sha256OfFile(join(folder, path)).catch(() => null);
    if (actual === sha256) found.set(sha256, join(folder, path));
  }
  return found;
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
