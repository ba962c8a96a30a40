/**
 * A rolling update of a whole swarm, which keeps sharing its pads meanwhile.
 *
 * The swarm tolerates one restarting member, but two at once could cost it the majority. So boards
 * are flashed one at a time. The next starts only when the previous one is healthy and hears its
 * peers, and no other member's health has degraded. Pads come last, because losing a robot to a bad
 * release affects only that robot, while losing a pad affects all.
 *
 * A new link or key splits the swarm until the last board has it. Every member keeps its state and
 * its quorums, so to the protocol this is a network partition, under which S1 holds.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { commandFor, quoted, swarmCommand } from '../../../firmware/index.ts';
import { FlashError } from '../../shell/flash-error.ts';
import type { FlashReport } from '../board/board-plan.ts';
import { type Facts, healthText, isConnected, isRunning } from '../board/facts.ts';
import type { ConnectedBoard } from '../board/guard.ts';
import { readBoard } from './connections.ts';
import { withProgress } from './progress.ts';

interface RolloutRequest {
  /** Locked, in flashing order, and with their facts from before the first one is flashed. */
  readonly boards: readonly ConnectedBoard[];
  /** The members that need a new link or key before they can hear those that are up to date. */
  readonly moving: readonly string[];
  /** How long all members have to become healthy after a switch. */
  readonly waitMs: number;
}

const ASK_EVERY_MS = 1000;

/** Rejects with a FlashError that lists which members have the release and which do not. */
export async function rollOut(
  request: RolloutRequest,
  flash: (board: ConnectedBoard, mayBeAlone: boolean) => Promise<FlashReport>,
): Promise<FlashReport[]> {
  const { boards, moving } = request;
  const reports: FlashReport[] = [];
  const hasMoved = ({ id }: ConnectedBoard): boolean =>
    !moving.includes(id) || reports.some((report) => report.id === id);
  try {
    for (const board of boards) {
      const peers = boards.filter((other) => other !== board && hasMoved(other));
      const report = await flash(board, !hasMoved(board));
      reports.push(report);
      // Different wire versions cannot hear each other, so there is nothing to wait for.
      if (report.verdict === 'good' && !report.isOtherWire) await settle(request, board, peers);
    }
    return reports;
  } catch (error) {
    const ids = boards.map(({ id }) => id);
    throw withProgress(error, { all: true }, { ids, done: reports.map(({ id }) => id), moving });
  }
}

/** Waits until the flashed member hears its peers, if any are running, and none has degraded. */
async function settle(
  request: RolloutRequest,
  flashed: ConnectedBoard,
  others: readonly ConnectedBoard[],
): Promise<void> {
  const untilMs = performance.now() + request.waitMs;
  for (;;) {
    const now = new Map<string, Facts['health']>();
    for (const { id, shell } of [flashed, ...others])
      now.set(id, (await readBoard({ id, shell })).facts.health);
    const hasCompany = others.some(({ id }) => isConnected(now.get(id)!));
    const worse = others.filter(({ id, facts }) => isWorse(facts.health, now.get(id)!));
    const { radio = 'down' } = now.get(flashed.id)!;
    const isAlone = hasCompany && radio !== 'joined';
    if (!isAlone && worse.length === 0) return;
    if (performance.now() > untilMs) {
      const { id, shell } = flashed;
      const what = isAlone
        ? `${id} is running the new release, but cannot reach any other member`
        : `after ${id} was updated, ${worse.map((one) => `${one.id} became unhealthy (${healthText(now.get(one.id)!)})`).join(', ')}`;
      throw new FlashError(
        'time-out',
        `${shell.shown}: ${what}; check the swarm with ${swarmCommand('top')}, and roll back ${id} if the update is the cause: ` +
          commandFor('flash', id, '--rollback', {
            method: { option: `--ssh ${quoted(shell.shown)}` },
          }),
      );
    }
    await sleep(ASK_EVERY_MS);
  }
}

const RADIO = ['down', 'up', 'joined'];

function isWorse(before: Facts['health'], now: Facts['health']): boolean {
  if (!isRunning(before)) return false;
  const fell = RADIO.indexOf(now.radio ?? 'down') < RADIO.indexOf(before.radio ?? 'down');
  const broke = (what: string) => before[what] === 'ok' && now[what] !== 'ok';
  return !isRunning(now) || fell || broke('store') || broke('body');
}
