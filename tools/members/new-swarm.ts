/** Refuses an edit that a deployed swarm cannot accept. The steps for a new swarm pass. */

import {
  asListed,
  configError,
  identicalMembersInText,
  isCompatible,
  lockKey,
  type Numbering,
  numberingInText,
  numberingOf,
  type Obstacle,
  obstacleTo,
  parseLock,
  type SwarmConfig,
  shownPath,
} from '../../firmware/config/index.ts';
import type { SwarmAnswer } from '../../firmware/member/index.ts';
import { type BoardFiles, localLock } from './plan.ts';

export interface ReachedBoard extends BoardFiles {
  /** Whether a member has saved state on the board. */
  hasState(): Promise<boolean>;
}

/** Throws a ConfigError if the edit conflicts with the boards that `members.lock` describes. */
export function requireAcceptedByLock(config: SwarmConfig): void {
  const lock = localLock(config);
  refuse(config, obstacleFor(config, lock?.deployed ? lock.members : lock?.boards));
}

/**
 * Rejects with a ConfigError. The boards know best: once their state is deleted, the earlier swarm is
 * gone, whatever their files, the broker or this folder still say about it.
 */
export async function requireAcceptedByBoards(
  config: SwarmConfig,
  boards: readonly ReachedBoard[],
  { answer, isPartial }: { readonly answer: SwarmAnswer; readonly isPartial: boolean },
): Promise<void> {
  for (const board of boards) {
    const obstacle = obstacleOn(config, board);
    if (obstacle !== null && (await board.hasState())) refuse(config, obstacle);
  }
  if (!isPartial || boards.some(({ swarmFile }) => swarmFile !== null)) return;
  refuse(config, obstacleFor(config, answer.known?.members));
  requireAcceptedByLock(config);
}

function obstacleOn(config: SwarmConfig, { swarmFile, lock }: BoardFiles): Obstacle | null {
  if (swarmFile === null) return null;
  if (config.anonymous) {
    const known = identicalMembersInText(swarmFile, config);
    if (known === null || isCompatible(known, numberingOf(config.roster))) return null;
    return { reason: 'the slots or pads of the identical robots have changed' };
  }
  const locked = parseLock(lock ?? '')?.[lockKey(config)]?.members;
  return obstacleFor(config, lock === null ? numberingInText(swarmFile, config) : locked);
}

function obstacleFor(config: SwarmConfig, known: Numbering | null | undefined): Obstacle | null {
  return known && !config.anonymous ? obstacleTo(asListed(config).roster, known) : null;
}

function refuse({ file }: SwarmConfig, obstacle: Obstacle | null): void {
  if (obstacle === null) return;
  throw configError(
    shownPath(file),
    `${obstacle.reason}, which the deployed swarm cannot accept`,
    `${obstacle.fix ?? 'undo the edit'}, or follow "A new swarm" in docs/run/operating.md. Nothing was changed`,
  );
}
