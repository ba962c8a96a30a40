/** Records and lists what each robot is doing. A row is written only when that changes. */

import { type RobotStatus, statusOf } from '../view/members.ts';
import type { RobotView } from '../view/view.ts';
import type { ActivitiesAnswer, Activity, HistoryActivity } from '../view/wire.ts';
import { RowWriter } from './clock.ts';
import type { Span, Statements } from './rows.ts';
import { type SpanRow, Spans, withUncertainty } from './spans.ts';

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

/** For all robots of one response together. */
const MAX_ROWS = 20_000;
const FIRST_MS = '(SELECT min(at_ms) FROM activities WHERE member = :robot)';
const IS_CHARGE = "robot = :robot AND coalesce(reason, 'done') = 'done' AND until_ms IS NOT NULL";
/**
 * A row whose end could not be written has no known length. Charges are kept for longer, and also by
 * earlier releases, so they fill the time before the first row. Both parts bound `at_ms` on both
 * sides, so that the length of the history does not matter.
 */
const SELECT = `
  SELECT activity, at_ms AS fromMs, until_ms AS untilMs, missed FROM activities
  WHERE member = :robot AND (until_ms > :fromMs OR until_ms IS NULL AND +id = :ongoing) AND at_ms BETWEEN
    coalesce((SELECT max(at_ms) FROM activities WHERE member = :robot AND at_ms <= :fromMs), :fromMs) AND :toMs
  UNION ALL
  SELECT 'charging', at_ms, until_ms, missed FROM stays
  WHERE ${IS_CHARGE} AND until_ms BETWEEN :fromMs AND coalesce(${FIRST_MS}, until_ms) AND at_ms BETWEEN
    coalesce((SELECT max(at_ms) FROM stays WHERE ${IS_CHARGE} AND at_ms < :fromMs), :fromMs) AND
    min(:toMs, coalesce(${FIRST_MS}, :toMs))
  ORDER BY fromMs DESC LIMIT :limit`;

export class ActivityRecorder extends RowWriter {
  /** By robot. The timeline shows every gap, so no row resumes. */
  readonly spans = new Spans<Activity | null>('activities', this, () => false);

  begin(statements: Statements): void {
    this.spans.begin(statements, () => ['', null]);
  }

  /** `robot` is null if nothing current is known. Unless the view `isSure`, a change may be old. */
  take(id: string, robot: RobotView | null, atMs: number, isSure: boolean): void {
    const { spans } = this;
    const activity = robot ? activityOf(robot) : undefined;
    const open = spans.get(id);
    if (open?.fact === activity && !open?.isInterrupted) return;
    spans.end(id, atMs);
    if (activity === undefined) return;
    const isStartMissed = !isSure || !open || open.isInterrupted;
    spans.open(id, activity, { atMs, isStartMissed }, { member: id, activity });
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
  span: Span,
  robots: readonly string[],
  ongoing: (robot: string) => number | null,
): ActivitiesAnswer {
  const max = Math.floor(MAX_ROWS / robots.length);
  const lists = robots.map((robot) => {
    const rows = statements
      .of(SELECT)
      .all({ ...span, robot, ongoing: ongoing(robot), limit: max + 1 });
    return (rows as unknown as (HistoryActivity & SpanRow)[]).map(withUncertainty<HistoryActivity>);
  });
  return {
    schemaVersion: 1,
    robots: Object.fromEntries(
      robots.map((robot, at) => [robot, lists[at]!.slice(0, max).reverse()]),
    ),
    truncated: lists.some(({ length }) => length > max),
  };
}
