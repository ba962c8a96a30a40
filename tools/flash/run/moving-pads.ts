/** Keeps a pad from running on two boards while it moves between them. Its state stays behind. */

import { membersOnBoard, padsHostedBy, type SwarmConfig } from '../../../firmware/config/index.ts';
import { commandFor } from '../../../firmware/index.ts';
import { readZoneStates } from '../../members/zone-connection.ts';
import { type Facts, isRunning } from '../board/facts.ts';
import { FlashError } from '../flash-error.ts';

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
  const arriving = boards
    .flatMap(({ id }) => padsHostedBy(config, id))
    .filter((pad) => !boards.some((board) => runs(board, pad)));
  if (arriving.length === 0 || !boards.some(({ facts }) => isRunning(facts.health))) return;
  const { witnesses } = await readZoneStates(config);
  const pad = arriving.find((id) => witnesses?.controllers.has(id));
  if (pad === undefined) return;
  const uninstall = commandFor('flash', pad, '--uninstall --force', {
    method: { option: '--ssh OLD_ADDRESS' },
  });
  throw new FlashError(
    'refused',
    `${pad} is still running on another computer; switch that off for good, or run ${uninstall}. ` +
      'If it is already off, add --force. No board was changed',
  );
}
