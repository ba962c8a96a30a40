/** Decides when a board may get `guard: hub`. A pad's controller, which gives the mandate, switches last. */

import { boardOf, hubGuardedInText, type SwarmConfig } from '../../../firmware/config/index.ts';
import { swarmCommand } from '../../../firmware/index.ts';
import { hasController, isJoint, listedPads } from '../../../src/protocol/index.ts';
import { readZoneStates } from '../../client/zone-connection.ts';
import { needsController, type ZoneStates } from '../../client/zone-states.ts';
import { listedVoters } from '../../members/differences.ts';
import type { ConnectedBoard } from '../board/guard.ts';
import { readInstalled } from '../board/installed-board.ts';
import { SWARM_FILE } from '../etc/etc-files.ts';

export interface Adoption {
  /** The boards whose swarm file still says `controller` instead of `hub`. */
  readonly oldGuard: readonly string[];
  /** Why the others keep the old guard, and the fix. */
  readonly warning?: string;
}

export interface AdoptingBoard {
  readonly id: string;
  /** Null for a bare board. */
  readonly release: string | null;
  readonly hasHubGuard: boolean;
}

const NO_ADOPTION: Adoption = { oldGuard: [] };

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
  const unswitched = listedVoters(config.roster)
    .map(({ id }) => id)
    .filter((id) => outside.includes(id))
    .filter((id) => {
      const state = states.get(id);
      return !state || pads.every((pad) => needsController(state, pad.id) === undefined);
    });
  const controllers = pads.map(({ id }) => boardOf(config, id));
  const waiting = pending.filter((id) => unswitched.length > 0 && controllers.includes(id));
  const first = unswitched.join(', ');
  return {
    oldGuard: waiting,
    ...(waiting.length > 0 && {
      warning: `guard: controller stays in effect on ${waiting.join(', ')}, because ${first} must be flashed first; to switch to guard: hub, run ${swarmCommand('flash', '--all')} with all boards switched on`,
    }),
  };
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
