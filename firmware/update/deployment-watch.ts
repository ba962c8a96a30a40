/**
 * Notices when the guard switches deployments under a running member, which it does if only the
 * program differs (docs/reference/deployment.md).
 */

import { type FSWatcher, realpathSync, watch } from 'node:fs';
import { dirname } from 'node:path';

interface DeploymentPlace {
  /** The folder with the link `current`. */
  readonly root: string;
  readonly etc: string;
  readonly number: number;
}

/** Null unless the swarm file is part of a readable deployment. */
export function locateDeployment(swarmFile: string): DeploymentPlace | null {
  try {
    const etc = realpathSync(dirname(swarmFile));
    const [, root, number] = /^(.*)\/deployments\/(\d+)\/etc$/.exec(etc) ?? [];
    return root === undefined ? null : { root, etc, number: Number(number) };
  } catch {
    return null;
  }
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
  let watcher: FSWatcher;
  try {
    watcher = watch(place.root, { persistent: false }, () => {
      following = following.then(follow);
    });
  } catch {
    return null;
  }
  // The guard also restarts a member that misses a switch.
  watcher.on('error', () => {});
  return { first: place.number, close: () => watcher.close() };
}
