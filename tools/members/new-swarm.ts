/** Refuses an edit that a deployed swarm cannot accept. The steps for a new swarm pass. */

import {
  asListed,
  configError,
  hubGuardedInText,
  identicalMembersInText,
  isCompatible,
  isPassiveMember,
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
import { isJoint, isPassive, listedPads } from '../../src/protocol/index.ts';
import { type BoardFiles, deployedNumbering, localLock } from './plan.ts';

export interface ReachedBoard extends BoardFiles {
  /** Whether a member has saved state on the board. */
  hasState(): Promise<boolean>;
}

/** Throws a ConfigError if the edit conflicts with the boards that `members.lock` describes. */
export function requireAcceptedByLock(config: SwarmConfig): void {
  refuse(config, obstacleFor(config, deployedNumbering(localLock(config))));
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
  const wasJoint = hubGuardedInText(swarmFile);
  const passive = listedPads(config.roster).find(
    (pad) => isPassive(pad) && wasJoint.includes(pad.id),
  );
  if (passive) return { reason: `${passive.id} had guard: hub before` };
  const locked = parseLock(lock ?? '')?.[lockKey(config)]?.members;
  return obstacleFor(config, lock === null ? numberingInText(swarmFile, config) : locked);
}

function obstacleFor(config: SwarmConfig, known: Numbering | null | undefined): Obstacle | null {
  if (!known || config.anonymous) return null;
  // A majority of the robots and the hub with one robot need not overlap (S1).
  const joint = listedPads(config.roster).find(
    (pad) => isJoint(pad) && known.some((one) => one.id === pad.id && isPassiveMember(one)),
  );
  if (joint) return { reason: `${joint.id} had guard: robots before` };
  return obstacleTo(asListed(config).roster, known);
}

function refuse({ file }: SwarmConfig, obstacle: Obstacle | null): void {
  if (obstacle === null) return;
  throw configError(
    shownPath(file),
    `${obstacle.reason}, which the deployed swarm cannot accept`,
    `${obstacle.fix ?? 'undo the edit'}, or follow "A new swarm" in docs/run/fleet.md. Nothing was changed`,
  );
}
