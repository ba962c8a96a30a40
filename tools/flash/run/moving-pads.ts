/** Keeps a pad from running on two boards while it moves between them. Its state stays behind. */

import {
  boardOf,
  membersOnBoard,
  padsHostedBy,
  type SwarmConfig,
} from '../../../firmware/config/index.ts';
import { commandFor, swarmCommand } from '../../../firmware/index.ts';
import { readZoneStates } from '../../client/zone-connection.ts';
import { localLock } from '../../members/plan.ts';
import { FlashError } from '../../shell/flash-error.ts';
import { readRecord } from '../../swarm-file/record.ts';
import { type Facts, isRunning } from '../board/facts.ts';
import { SWARM_FILE } from '../etc/etc-files.ts';

interface Board {
  readonly id: string;
  readonly facts: Pick<Facts, 'id' | 'pads' | 'health'>;
}

function runs({ facts }: Board, member: string): boolean {
  return facts.id === member || facts.pads.includes(member);
}

/** A board that takes over a pad follows the board that gives it up. */
export function inHandoverOrder<T extends Board>(config: SwarmConfig, boards: readonly T[]): T[] {
  const takesOver = (board: T): boolean =>
    membersOnBoard(config, board.id).some((member) =>
      boards.some((other) => other !== board && other.facts.pads.includes(member)),
    );
  return boards.toSorted((one, other) => Number(takesOver(one)) - Number(takesOver(other)));
}

/** Whether the board's member changes only because another of its pads now names it. */
export function isRenamed(config: SwarmConfig, { id, facts }: Board): boolean {
  if (facts.id === null || !facts.pads.includes(id)) return false;
  return !config.boards.has(facts.id) || padsHostedBy(config, id).includes(facts.id);
}

/** Rejects with a FlashError if a board would start a pad that a board outside this run still runs. */
export async function requireStopped(config: SwarmConfig, boards: readonly Board[]): Promise<void> {
  const arriving = arrivingPads(config, boards);
  if (arriving.length === 0) return;
  const { witnesses } = await readZoneStates(config);
  const pad = arriving.find((id) => witnesses?.controllers.has(id));
  if (pad === undefined) return;
  const uninstall = commandFor('flash', pad, '--uninstall --force', {
    method: { option: '--ssh OLD_ADDRESS' },
  });
  const fix =
    boardOf(config, pad) === pad
      ? `stop it there, which ${swarmCommand('flash', '--all')} does for a shared board`
      : `switch that off for good, or run ${uninstall}`;
  throw new FlashError(
    'refused',
    `${pad} is still running on another computer; ${fix}. If it is already off, add --force. No board was changed`,
  );
}

/** The pads that may be moving to one of these boards from a board that is not among them. */
function arrivingPads(config: SwarmConfig, boards: readonly Board[]): string[] {
  const lock = localLock(config);
  const running = boards.filter(({ facts }) => isRunning(facts.health));
  if (!lock?.deployed && running.length === 0) return [];
  const record = readRecord(config.file);
  // The folder records only members with a board of their own.
  const wasHosted = (pad: string): boolean =>
    lock?.members.some(({ id, kind }) => id === pad && kind === 'pad') === true &&
    !record.has({ swarm: config.swarm, id: pad }, SWARM_FILE);
  const isOnNone = (among: readonly Board[]) => (pad: string) =>
    !among.some((board) => runs(board, pad));
  return boards.flatMap(({ id }) => [
    ...[id].filter(wasHosted).filter(isOnNone(running)),
    ...padsHostedBy(config, id).filter(isOnNone(boards)),
  ]);
}
