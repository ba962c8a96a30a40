/** Records and lists what each robot is doing. A row is written only when that changes. */

import { type RobotStatus, statusOf } from '../view/members.ts';
import type { RobotView } from '../view/view.ts';
import type { ActivitiesAnswer, Activity, HistoryActivity } from '../view/wire.ts';
import type { HistoryClock } from './clock.ts';
import type { RowQueue, Statements } from './rows.ts';

const BY_STATUS: ReadonlyMap<RobotStatus | null, Activity> = new Map([
  ['working', 'working'],
  ['requesting', 'waiting'],
  ['waiting', 'waiting'],
  ['docked', 'waiting'],
  ['approaching', 'driving'],
  ['leaving', 'driving'],
  ['charging', 'charging'],
  ['cable', 'charging'],
  ['standby', 'parked'],
  ['parked', 'parked'],
  ['stranded', 'fault'],
  ['fault', 'fault'],
  ['starting', 'offline'],
  ['offline', 'offline'],
]);

const INSERT = 'INSERT INTO activities (id, at_ms, member, activity) VALUES (?, ?, ?, ?)';
/** Takes the duration, which a step of the wall clock cannot change. */
const END = 'UPDATE activities SET until_ms = at_ms + ? WHERE id = ?';
/** For all robots of one response together. */
const MAX_ROWS = 20_000;
/**
 * A row whose end could not be written has no known length. Charges are kept for longer, and also by
 * earlier releases, so they fill the time before the first row.
 */
const SELECT = `
  SELECT activity, at_ms AS fromMs, until_ms AS untilMs FROM activities
  WHERE member = :robot AND (until_ms > :fromMs OR until_ms IS NULL AND +id = :ongoing) AND at_ms BETWEEN
    coalesce((SELECT max(at_ms) FROM activities WHERE member = :robot AND at_ms <= :fromMs), :fromMs) AND :toMs
  UNION ALL
  SELECT 'charging', at_ms, until_ms FROM stays
  WHERE robot = :robot AND at_ms <= :toMs AND coalesce(reason, 'done') = 'done' AND until_ms BETWEEN :fromMs AND
    coalesce((SELECT min(at_ms) FROM activities WHERE member = :robot), until_ms)
  ORDER BY fromMs DESC LIMIT :limit`;

interface OpenRow {
  readonly activity: Activity;
  readonly row: number;
  /** In running time. */
  readonly sinceMs: number;
}

export class ActivityRecorder {
  private readonly rows: RowQueue;
  private readonly clock: HistoryClock;
  private readonly open = new Map<string, OpenRow>();
  private isConnected = true;

  constructor(rows: RowQueue, clock: HistoryClock) {
    this.rows = rows;
    this.clock = clock;
  }

  /** Ends the rows that a previous monitor process left open, at the last time that process wrote. */
  begin(statements: Statements): void {
    this.open.clear();
    const open = statements.of('SELECT id FROM activities WHERE until_ms IS NULL').all();
    if (open.length === 0) return;
    const end = statements.of('UPDATE activities SET until_ms = max(at_ms, ?) WHERE id = ?');
    statements.transaction(() => {
      for (const { id } of open as { id: number }[])
        end.run(this.clock.previousEndMs('activities', id), id);
    });
  }

  /** The row id of the robot's current activity. */
  ongoing(id: string): number | null {
    return this.open.get(id)?.row ?? null;
  }

  /** Without the broker, the view keeps each robot's last state, which may have ended. */
  setConnected(isConnected: boolean, atMs: number): void {
    this.isConnected = isConnected;
    if (isConnected) return;
    // An offline robot sends nothing that would begin a new row afterward.
    for (const [id, { activity }] of this.open)
      if (activity !== 'offline') this.take(id, null, atMs);
  }

  /** `robot` is null if it has left the view. */
  take(id: string, robot: RobotView | null, atMs: number): void {
    const activity = robot && this.isConnected ? activityOf(robot) : undefined;
    const open = this.open.get(id);
    if (open?.activity === activity) return;
    const nowMs = this.clock.runningAt(atMs);
    if (open) this.rows.add(END, Math.max(0, nowMs - open.sinceMs), open.row);
    this.open.delete(id);
    if (activity === undefined) return;
    const row = this.rows.insert('activities', INSERT, atMs, id, activity);
    this.open.set(id, { activity, row, sinceMs: nowMs });
  }
}

function activityOf(robot: RobotView): Activity | undefined {
  const status = statusOf(robot);
  // A robot with a nearly empty battery parks while it waits.
  const isQueued = status === 'parked' && !robot.parkedBy && (robot.waiting ?? robot.wait) !== null;
  return isQueued ? 'waiting' : BY_STATUS.get(status);
}

export function activities(
  statements: Statements,
  span: Readonly<Record<'fromMs' | 'toMs', number>>,
  robots: readonly string[],
  ongoing: (robot: string) => number | null,
): ActivitiesAnswer {
  const max = Math.floor(MAX_ROWS / robots.length);
  const lists = robots.map((robot) => {
    const rows = statements
      .of(SELECT)
      .all({ ...span, robot, ongoing: ongoing(robot), limit: max + 1 });
    return rows as unknown as HistoryActivity[];
  });
  return {
    schemaVersion: 1,
    robots: Object.fromEntries(
      robots.map((robot, at) => [robot, lists[at]!.slice(0, max).reverse()]),
    ),
    truncated: lists.some(({ length }) => length > max),
  };
}
