/**
 * A rolling update of a whole swarm, which keeps sharing its pads meanwhile.
 *
 * The swarm tolerates one restarting member, but two at once could cost it the majority. So boards
 * are flashed one at a time. The next starts only when the previous one is healthy and hears its
 * peers, and no other member's health has degraded. Pads come last, because losing a robot to a bad
 * release affects only that robot, while losing a pad affects all.
 */

import { setTimeout as sleep } from 'node:timers/promises';
import { commandFor } from '../../firmware/index.ts';
import { allRobots, type Roster } from '../../src/protocol/index.ts';
import { type BoardLock, lockBoard } from './board-lock.ts';
import type { BoardShell } from './board-shell.ts';
import { type Facts, healthText } from './facts.ts';
import type { FlashReport } from './flash-board.ts';
import { FlashError } from './flash-error.ts';

export interface FlashAllRequest {
  /** In flashing order. */
  readonly ids: readonly string[];
  /** Rejects with a FlashError. */
  readonly open: (id: string) => Promise<BoardShell>;
  readonly facts: (shell: BoardShell) => Promise<Facts>;
  /** Called with the board's lock already held. */
  readonly flash: (id: string, shell: BoardShell) => Promise<FlashReport>;
  /** How long all members have to become healthy after a switch. */
  readonly waitMs: number;
  readonly dryRun: boolean;
  readonly log: (line: string) => void;
}

/**
 * Robots in swarm file order, then pads with a controller. Visitors are skipped, since they may be
 * in another zone.
 */
export function flashingOrder(roster: Roster, without: readonly string[]): string[] {
  const withBoard = [
    ...allRobots(roster).filter(({ visitor }) => !visitor),
    ...roster.pads.filter(({ guard }) => guard === 'controller'),
  ];
  return withBoard.map(({ id }) => id).filter((id) => !without.includes(id));
}

interface Board {
  readonly id: string;
  readonly shell: BoardShell;
  readonly held: BoardLock | null;
  /** The member's health before the first board was flashed. */
  readonly health: Facts['health'];
}

const ASK_EVERY_MS = 1000;

/** Rejects with a FlashError that lists which members have the release and which do not. */
export async function flashAll(request: FlashAllRequest): Promise<FlashReport[]> {
  const boards: Board[] = [];
  const reports: FlashReport[] = [];
  try {
    for (const id of request.ids) boards.push(await reach(request, id));
    for (const board of boards) {
      const report = await request.flash(board.id, board.shell);
      reports.push(report);
      // Different wire versions cannot hear each other, so there is nothing to wait for.
      if (report.verdict === 'good' && !report.isOtherWire) await settle(request, board, boards);
    }
    return reports;
  } catch (error) {
    throw error instanceof FlashError ? withList(request, boards, reports, error) : error;
  } finally {
    for (const { held, shell } of boards) {
      await held?.release();
      await shell.close();
    }
  }
}

/** Connects to a board and locks it. Flashing starts only once every board is locked. */
async function reach({ open, facts, dryRun }: FlashAllRequest, id: string): Promise<Board> {
  const shell = await open(id);
  try {
    const held = dryRun ? null : await lockBoard(shell);
    const { health } = await facts(shell);
    return { id, shell, held, health };
  } catch (error) {
    await shell.close();
    throw error;
  }
}

/** Waits until the flashed member hears its peers, if any are running, and none has degraded. */
async function settle(
  request: FlashAllRequest,
  flashed: Board,
  boards: readonly Board[],
): Promise<void> {
  const untilMs = performance.now() + request.waitMs;
  const others = boards.filter((board) => board !== flashed);
  for (;;) {
    const now = new Map<string, Facts['health']>();
    for (const { id, shell } of boards) now.set(id, (await request.facts(shell)).health);
    const hasCompany = others.some(({ id }) => runs(now.get(id)!));
    const worse = others.filter(({ id, health }) => isWorse(health, now.get(id)!));
    const { radio = 'down' } = now.get(flashed.id)!;
    const isAlone = hasCompany && radio !== 'joined';
    if (!isAlone && worse.length === 0) return;
    if (performance.now() > untilMs) throw unsettled(flashed, isAlone, worse, now);
    await sleep(ASK_EVERY_MS);
  }
}

function unsettled(
  { id, shell }: Board,
  isAlone: boolean,
  worse: readonly Board[],
  now: ReadonlyMap<string, Facts['health']>,
): FlashError {
  const what = isAlone
    ? `${id} is running the new release, but cannot reach any other member`
    : `after ${id} was updated, ${worse.map((one) => `${one.id} became unhealthy (${healthText(now.get(one.id)!)})`).join(', ')}`;
  return new FlashError(
    'time-out',
    `${shell.shown}: ${what}; check the swarm with roost top, and roll back ${id} if the update is the cause: ` +
      commandFor('flash', id, `--rollback --ssh ${shell.shown}`),
  );
}

function runs(health: Facts['health']): boolean {
  return health.pid !== undefined;
}

const RADIO = ['down', 'up', 'joined'];

function isWorse(before: Facts['health'], now: Facts['health']): boolean {
  if (!runs(before)) return false;
  const fell = RADIO.indexOf(now.radio ?? 'down') < RADIO.indexOf(before.radio ?? 'down');
  const broke = (what: string) => before[what] === 'ok' && now[what] !== 'ok';
  return !runs(now) || fell || broke('store') || broke('body');
}

function withList(
  { ids, dryRun }: FlashAllRequest,
  boards: readonly Board[],
  reports: readonly FlashReport[],
  error: FlashError,
): FlashError {
  const done = reports.map(({ id }) => id);
  const notDone = ids.filter((id) => !done.includes(id));
  const isEarly = boards.length < ids.length;
  const missing = ids[boards.length];
  const list = isEarly
    ? `No boards were flashed, because ${missing} is not available. Fix the problem, or skip it with --without ${missing}.`
    : `Completed: ${done.join(', ') || 'none'}. Remaining: ${notDone.join(', ') || 'none'}.${
        dryRun
          ? ''
          : ' Run the same command again to continue; it skips boards that are up to date.'
      }`;
  const members = { done: isEarly ? [] : done, notDone: isEarly ? ids : notDone };
  return new FlashError(error.kind, `${error.message}\n${list}`, {
    cause: error,
    details: members,
  });
}
