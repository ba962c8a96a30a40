/** What `roost flash` and the guard tell a running member through files on its board. */

import { dirname, join } from 'node:path';
import type { Disk } from '../store/disk.ts';

export interface Flashed {
  /** The digest of the whole configuration. */
  readonly digest: string;
  /** The digest of the part that needs a restart. */
  readonly fixedDigest: string | null;
  /** Differs for each flashing, even of the same configuration. */
  readonly stamp: string;
}

/** Null unless `roost flash` installed this swarm file. */
export function readFlashed(swarmFile: string, disk: Pick<Disk, 'read'>): Flashed | null {
  let text: string;
  try {
    text = disk.read(join(dirname(swarmFile), 'member.env')).toString();
  } catch {
    return null;
  }
  const value = (name: string): string | null =>
    new RegExp(`^ROOST_${name}=(\\w+)$`, 'm').exec(text)?.[1] ?? null;
  const digest = value('CONFIGURATION');
  if (digest === null) return null;
  return { digest, fixedDigest: value('FIXED'), stamp: `${digest}-${value('FLASHED') ?? 0}` };
}

/**
 * Whether the deployment for which the guard is stopping this member can continue a charge.
 * Undefined for any other stop.
 */
export function successorKeepsCharge(
  disk: Pick<Disk, 'exists'>,
  env: NodeJS.ProcessEnv = process.env,
): boolean | undefined {
  const isMarked = (name: string): boolean =>
    env.ROOST_HEALTH !== undefined && disk.exists(join(env.ROOST_ROOT || '/', 'run', name));
  if (isMarked('roost-updating')) return true;
  return isMarked('roost-replacing') ? false : undefined;
}
