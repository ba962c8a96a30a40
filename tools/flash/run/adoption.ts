/**
 * Decides when a board may get `guard: hub`. Releases before 0.7.0 trust the controller alone, so
 * none may run, or return by a rollback, once robots admit without it.
 *
 * Boards therefore get this release with `guard: controller` first. A pad's controller, which gives
 * the mandate, switches only after every robot.
 */

import { boardOf, hubGuardedInText, type SwarmConfig } from '../../../firmware/config/index.ts';
import { swarmCommand } from '../../../firmware/index.ts';
import { hasController, isJoint, listedPads } from '../../../src/protocol/index.ts';
import { listedVoters } from '../../members/differences.ts';
import { readZoneStates } from '../../members/zone-connection.ts';
import { needsController, type ZoneStates } from '../../members/zone-states.ts';
import { readInstalled } from '../board/installed-board.ts';
import { SWARM_FILE } from '../etc/etc-files.ts';
import { FlashError } from '../flash-error.ts';
import type { ConnectedBoard } from './connections.ts';

export interface Adoption {
  /** The boards whose swarm file says `controller` instead of `hub` in the first pass. */
  readonly oldGuard: readonly string[];
  /** Those of them that get `hub` in a second pass, in flashing order. */
  readonly secondPass: readonly string[];
  /** Why the others keep the old guard, and the fix. */
  readonly warning?: string;
}

export interface AdoptingBoard {
  readonly id: string;
  /** Null for a bare board. */
  readonly release: string | null;
  readonly hasHubGuard: boolean;
}

const NO_ADOPTION: Adoption = { oldGuard: [], secondPass: [] };

/** Accepts a version or a release's ID. */
export function isBefore070(release: string): boolean {
  return /^0\.[1-6]\./.test(release);
}

/** Changes nothing. */
export async function surveyAdoption(
  config: SwarmConfig,
  connected: readonly ConnectedBoard[],
): Promise<Adoption> {
  if (!listedPads(config.roster).some(isJoint)) return NO_ADOPTION;
  const boards: AdoptingBoard[] = [];
  for (const board of connected) {
    const release = board.facts.current?.release ?? null;
    boards.push({ id: board.id, release, hasHubGuard: await hasHubGuard(board) });
  }
  if (boards.every((board) => board.hasHubGuard)) return NO_ADOPTION;
  if (membersOutside(config, boards).length === 0) return planAdoption(config, boards, new Map());
  const { states, witnesses } = await readZoneStates(config);
  // Bare boards may start a new swarm, which has nothing to do with the last states of an earlier one.
  const offline = isSwitching(boards) ? (witnesses?.offline ?? []) : [];
  const known = new Map([...offline, ...(witnesses?.controllers ?? []), ...states]);
  return planAdoption(config, boards, known);
}

/** `states` are the only evidence about the members that the run does not reach. */
export function planAdoption(
  config: SwarmConfig,
  boards: readonly AdoptingBoard[],
  states: ZoneStates,
): Adoption {
  const pads = listedPads(config.roster).filter(isJoint);
  const pending = boards.filter((board) => !board.hasHubGuard).map(({ id }) => id);
  const outside = membersOutside(config, boards).filter(
    (id) => states.has(id) || isSwitching(boards),
  );
  const outdated = outside.filter((id) =>
    isBefore070(states.get(id)?.software?.version ?? '0.4.0'),
  );
  const unswitched = listedVoters(config.roster)
    .map(({ id }) => id)
    .filter((id) => outside.includes(id) && !outdated.includes(id))
    .filter((id) => pads.every((pad) => needsController(states.get(id)!, pad.id) === undefined));
  const controllers = pads.map(({ id }) => boardOf(config, id));
  const waiting = pending.filter(
    (id) => outdated.length > 0 || (unswitched.length > 0 && controllers.includes(id)),
  );
  const needsTwoPasses = boards.some(({ release }) => release !== null && isBefore070(release));
  const first = [...outdated, ...unswitched].join(', ');
  return {
    oldGuard: needsTwoPasses ? pending : waiting,
    secondPass: needsTwoPasses ? pending.filter((id) => !waiting.includes(id)) : [],
    ...(waiting.length > 0 && {
      warning: `guard: controller stays in effect on ${waiting.join(', ')}, because ${first} must be flashed first; to switch to guard: hub, run ${swarmCommand('flash', '--all')} with all boards switched on`,
    }),
  };
}

/** Rejects with a FlashError if `version` cannot run with the board's new or installed guard. */
export async function requireHubGuard(
  config: SwarmConfig,
  board: ConnectedBoard,
  version: string,
): Promise<void> {
  if (!isBefore070(version)) return;
  if (!listedPads(config.roster).some(isJoint) && !(await hasHubGuard(board))) return;
  throw new FlashError(
    'refused',
    `release ${version} does not know guard: hub; use release 0.7.0 or later, or first return to guard: controller with it (docs/reference/upgrading.md). No board was changed`,
  );
}

/** A board is running with another guard, so the swarm is not a new one. */
function isSwitching(boards: readonly AdoptingBoard[]): boolean {
  return boards.some(({ release, hasHubGuard }) => release !== null && !hasHubGuard);
}

function membersOutside(config: SwarmConfig, boards: readonly AdoptingBoard[]): string[] {
  const { roster } = config;
  return [...listedVoters(roster), ...listedPads(roster).filter(hasController)]
    .map(({ id }) => id)
    .filter((id) => boardOf(config, id) === id && !boards.some((board) => board.id === id));
}

async function hasHubGuard({ shell, facts }: ConnectedBoard): Promise<boolean> {
  const text = facts.current === null ? null : await readInstalled(shell, SWARM_FILE);
  return text !== null && hubGuardedInText(text).length > 0;
}
