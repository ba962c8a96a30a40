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
import type { SwarmConfig } from '../../firmware/config/index.ts';
import { commandFor, quoted } from '../../firmware/index.ts';
import { listedPads, listedRobots, type Roster } from '../../src/protocol/index.ts';
import { type BoardLock, lockBoard } from './board-lock.ts';
import type { BoardShell } from './board-shell.ts';
import { type Facts, healthText, isConnected, isRunning } from './facts.ts';
import type { FlashReport } from './flash-board.ts';
import { FlashError } from './flash-error.ts';

export interface FlashAllRequest {
  /** In flashing order. */
  readonly ids: readonly string[];
  /** Rejects with a FlashError. */
  readonly open: (id: string) => Promise<BoardShell>;
  readonly facts: (shell: BoardShell) => Promise<Facts>;
  /**
   * Called once all boards are locked, before any change. Returns the members that need a new link
   * or key before they can hear those that are up to date.
   */
  readonly plan: (boards: readonly SurveyedBoard[]) => Promise<readonly string[]>;
  /** Called with the board's lock already held. */
  readonly flash: (id: string, shell: BoardShell, mayBeAlone: boolean) => Promise<FlashReport>;
  /** Called after the last board, while all shells are still open. */
  readonly finish?: () => Promise<void>;
  /** Whether members that are not flashed may be running. */
  readonly hasOthers: boolean;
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
    ...listedRobots(roster).filter(({ visitor }) => !visitor),
    ...listedPads(roster).filter(({ guard }) => guard === 'controller'),
  ];
  return withBoard.map(({ id }) => id).filter((id) => !without.includes(id));
}

/** Like `flashingOrder`. With a hub, identical robots are left to be flashed one by one. */
export function namedBoards(
  { roster, anonymous, hub }: SwarmConfig,
  without: readonly string[],
): string[] {
  const slots = anonymous && hub !== undefined ? roster.robots.map(({ id }) => id) : [];
  return flashingOrder(roster, [...without, ...slots]);
}

export interface SurveyedBoard {
  readonly id: string;
  readonly shell: BoardShell;
  /** From before the first board was flashed. */
  readonly facts: Facts;
  /** When they were read, on this machine's wall clock. */
  readonly atMs: number;
}

interface Board extends SurveyedBoard {
  readonly held: BoardLock | null;
}

const ASK_EVERY_MS = 1000;

/** Rejects with a FlashError that lists which members have the release and which do not. */
export async function flashAll(request: FlashAllRequest): Promise<FlashReport[]> {
  const boards: Board[] = [];
  const reports: FlashReport[] = [];
  let moving: readonly string[] = [];
  const hasMoved = ({ id }: Board): boolean =>
    !moving.includes(id) || reports.some((report) => report.id === id);
  try {
    for (const id of request.ids) boards.push(await reach(request, id));
    moving = await request.plan(boards);
    for (const board of boards) {
      const peers = boards.filter((other) => other !== board && hasMoved(other));
      const mayBeAlone = !hasMoved(board) || hasLostPeers(request, board, peers, reports);
      const report = await request.flash(board.id, board.shell, mayBeAlone);
      reports.push(report);
      // Different wire versions cannot hear each other, so there is nothing to wait for.
      if (report.verdict === 'good' && !report.isOtherWire) await settle(request, board, peers);
    }
    await request.finish?.();
    return reports;
  } catch (error) {
    if (!(error instanceof FlashError)) throw error;
    const behind = boards.filter((board) => !hasMoved(board)).map(({ id }) => id);
    const isSplit = !request.dryRun && behind.length > 0 && behind.length < moving.length;
    throw withList(request, boards, reports, error, isSplit ? splitText(behind) : '');
  } finally {
    for (const { held, shell } of boards) {
      await held?.release();
      await shell.close();
    }
  }
}

/** A member still reports `joined` after its last peer has stopped, but cannot join again. */
function hasLostPeers(
  { hasOthers }: FlashAllRequest,
  board: Board,
  peers: readonly Board[],
  reports: readonly FlashReport[],
): boolean {
  const isUp = ({ id, facts }: Board): boolean =>
    isConnected((reports.find((report) => report.id === id) ?? facts).health);
  return board.facts.health.radio === 'joined' && !hasOthers && !peers.some(isUp);
}

function splitText(behind: readonly string[]): string {
  return `\nThe swarm is split, and some robots cannot charge: the previous link or key is still on ${behind.join(', ')}. To undo the change, restore the swarm file and key before you run the command.`;
}

/** Connects to a board and locks it. Flashing starts only once every board is locked. */
async function reach(
  { open, facts, dryRun, waitMs, log }: FlashAllRequest,
  id: string,
): Promise<Board> {
  const shell = await open(id);
  try {
    const held = dryRun ? null : await lockBoard(shell);
    let found = await facts(shell);
    // A board finishes the health check of an interrupted run by itself.
    if (found.trial !== null) log(`waiting for ${id} to finish an earlier health check`);
    const untilMs = performance.now() + waitMs;
    while (found.trial !== null && performance.now() < untilMs) {
      await sleep(ASK_EVERY_MS);
      found = await facts(shell);
    }
    return { id, shell, held, facts: found, atMs: Date.now() };
  } catch (error) {
    await shell.close();
    throw error;
  }
}

/** Waits until the flashed member hears its peers, if any are running, and none has degraded. */
async function settle(
  request: FlashAllRequest,
  flashed: Board,
  others: readonly Board[],
): Promise<void> {
  const untilMs = performance.now() + request.waitMs;
  for (;;) {
    const now = new Map<string, Facts['health']>();
    for (const { id, shell } of [flashed, ...others])
      now.set(id, (await request.facts(shell)).health);
    const hasCompany = others.some(({ id }) => isConnected(now.get(id)!));
    const worse = others.filter(({ id, facts }) => isWorse(facts.health, now.get(id)!));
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
      commandFor('flash', id, `--rollback --ssh ${quoted(shell.shown)}`),
  );
}

const RADIO = ['down', 'up', 'joined'];

function isWorse(before: Facts['health'], now: Facts['health']): boolean {
  if (!isRunning(before)) return false;
  const fell = RADIO.indexOf(now.radio ?? 'down') < RADIO.indexOf(before.radio ?? 'down');
  const broke = (what: string) => before[what] === 'ok' && now[what] !== 'ok';
  return !isRunning(now) || fell || broke('store') || broke('body');
}

function withList(
  { ids, dryRun }: FlashAllRequest,
  boards: readonly Board[],
  reports: readonly FlashReport[],
  error: FlashError,
  note: string,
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
  return new FlashError(error.kind, `${error.message}\n${list}${note}`, {
    cause: error,
    details: members,
  });
}
