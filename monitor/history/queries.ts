/**
 * The page's history queries (monitor/view/wire.ts). Every result is bounded in size and indicates
 * truncation.
 */

import type { ChargeCounts, ChargeOutcome, ChargesAnswer, HistoryCharge } from '../view/charges.ts';
import type { LogbookAnswer } from '../view/logbook.ts';
import type { Recollection } from '../view/records.ts';
import type { SwarmView } from '../view/view.ts';
import type {
  ActivitiesAnswer,
  AroundAnswer,
  CommandsAnswer,
  HistoryAlarm,
  HistoryCommand,
  HistoryEvent,
  HistoryFrame,
  HistoryGap,
  HistoryMark,
  HistoryStay,
  SeriesAnswer,
  SeriesName,
  TimelineAnswer,
} from '../view/wire.ts';
import { activities } from './activities.ts';
import { logbook } from './logbook.ts';
import type { Span, Statements } from './rows.ts';
import { series } from './series.ts';
import { uncertaintyOf, withUncertainty } from './spans.ts';
import { oldestMs } from './trim.ts';

const MAX_STAYS = 5000;
const MAX_MARKS = 2000;
const MAX_ALARMS = 1000;
const MAX_AROUND = 5000;
const MAX_COMMANDS = 500;
const MAX_CHARGES = 200;
/**
 * Queries look back this far for stays that began before the span, and seven times as far for
 * alarms.
 */
const LONGEST_MS = 86_400_000;
/** More than ten days of samples. The limit bounds the time for which a request blocks the monitor. */
const MAX_LEVELS = 100_000;
const ROWS_A_PAGE = 500;
const EVENT_COLUMNS = 'id, at_ms AS atMs, member AS "from", event, pad, what';
const FRAME_COLUMNS = 'at_ms AS atMs, zone, member AS "from", kind, receiver AS "to", pad, bytes';

/** `:ongoing` is a JSON array of row ids. */
const OUTCOME = `CASE WHEN id IN (SELECT value FROM json_each(:ongoing)) THEN 'ongoing'
  WHEN reason = 'done' OR standby THEN 'completed'
  WHEN reason IS NULL THEN 'unknown' ELSE 'interrupted' END`;

type Row = Record<string, string | number | null>;

type ChargeFilter = Partial<Record<'pad' | 'robot', string | null>>;

interface QueryContext {
  readonly corridors: ReadonlySet<string>;
  /** Older rows are beyond the age limit. */
  floorMs(): number;
  /** The row ids of the stays in progress, by default those on pads. */
  ongoing(table?: 'stays' | 'passages'): readonly number[];
  gaps(span: Span): readonly HistoryGap[];
  ongoingActivity(robot: string): number | null;
  ongoingSpells(member: string): readonly number[];
}

export interface DetailAnswer extends AroundAnswer {
  /** The time of the oldest event or frame that is still stored; null if there is none. */
  readonly detailSinceMs: number | null;
}

export class Queries {
  private readonly statements: Statements;
  private readonly context: QueryContext;

  constructor(statements: Statements, context: QueryContext) {
    this.statements = statements;
    this.context = context;
  }

  timeline({ fromMs, toMs }: Span, zone: string | null): TimelineAnswer {
    const stays = (['stays', 'passages'] as const)
      .flatMap((table) => {
        const ongoing = new Set(this.context.ongoing(table));
        return this.all(
          `SELECT * FROM ${table} WHERE at_ms BETWEEN ? AND ? AND (coalesce(until_ms, seen_ms, lease_ms, at_ms) >= ?
             OR id IN (SELECT value FROM json_each(?))) ${inZone} ORDER BY at_ms LIMIT ?`,
          ...[this.kept(fromMs - LONGEST_MS), toMs, fromMs, JSON.stringify([...ongoing])],
          ...[zone, zone, MAX_STAYS + 1],
        ).map((row) => stayOf(row, ongoing.has(row.id as number)));
      })
      .sort((one, other) => one.fromMs - other.fromMs);
    const gaps = this.gaps({ fromMs, toMs });
    const marks = this.all<HistoryMark>(
      `SELECT at_ms AS atMs, what, member AS "from", pad, epoch, text
       FROM marks WHERE at_ms BETWEEN ? AND ? ${inZone} ORDER BY at_ms LIMIT ?`,
      ...[this.kept(fromMs), toMs, zone, zone, MAX_MARKS + 1],
    );
    const alarms = this.all<HistoryAlarm & { missed: unknown }>(
      `SELECT alarm AS id, kind, code, severity, zone, member, pad, text, mend, at_ms AS sinceMs, until_ms AS untilMs, missed
       FROM alarms WHERE at_ms BETWEEN ? AND ? AND (until_ms IS NULL OR until_ms >= ?) AND (? IS NULL OR zone IS NULL OR zone = ?) ORDER BY at_ms LIMIT ?`,
      ...[this.kept(fromMs - 7 * LONGEST_MS), toMs, fromMs, zone, zone, MAX_ALARMS + 1],
    );
    return {
      schemaVersion: 1,
      fromMs,
      toMs,
      stays: stays.slice(0, MAX_STAYS),
      marks: marks.slice(0, MAX_MARKS),
      alarms: alarms.slice(0, MAX_ALARMS).map(withUncertainty<HistoryAlarm>),
      ...(gaps.length > 0 && { gaps }),
      truncated: stays.length > MAX_STAYS || marks.length > MAX_MARKS || alarms.length > MAX_ALARMS,
    };
  }

  activities({ fromMs, toMs }: Span, robots: readonly string[]): ActivitiesAnswer {
    const kept = { fromMs: this.kept(fromMs), toMs };
    return activities(this.statements, kept, robots, this.context.ongoingActivity);
  }

  around({ fromMs, toMs }: Span, zone: string | null): DetailAnswer {
    const of = <Found>(table: 'events' | 'frames', columns: string) =>
      this.all<Found>(
        `SELECT ${columns} FROM ${table} WHERE at_ms BETWEEN ? AND ? ${inZone} ORDER BY id LIMIT ?`,
        ...[this.kept(fromMs), toMs, zone, zone, MAX_AROUND + 1],
      );
    const events = of<Omit<HistoryEvent, 'what'> & { what: string }>('events', EVENT_COLUMNS);
    const frames = of<HistoryFrame>('frames', FRAME_COLUMNS);
    return {
      schemaVersion: 1,
      fromMs,
      toMs,
      events: events.slice(0, MAX_AROUND).map((row) => ({ ...row, what: JSON.parse(row.what) })),
      frames: frames.slice(0, MAX_AROUND),
      truncated: events.length > MAX_AROUND || frames.length > MAX_AROUND,
      detailSinceMs: oldestMs(this.statements, this.context.floorMs(), ['events', 'frames']),
    };
  }

  series(span: Span, name: SeriesName, members: readonly string[]): SeriesAnswer {
    const kept = { keptFromMs: this.kept(span.fromMs), gaps: this.gaps(span) };
    return series(this.statements, span, name, members, kept);
  }

  /** The measured waits that ended in the span, oldest first. */
  waits({ fromMs, toMs }: Span): Recollection['waits'] {
    return this.all(
      'SELECT at_ms AS atMs, wait_ms AS lengthMs FROM stays WHERE at_ms BETWEEN ? AND ? AND wait_ms IS NOT NULL ORDER BY at_ms',
      ...[fromMs, toMs],
    );
  }

  /** A robot's battery levels as CSV, in the form that `roost sim --battery` reads. */
  batteryLog({ fromMs, toMs }: Span, robot: string): string {
    const ongoing = JSON.stringify(this.context.ongoing());
    const rows = this.statements
      .of(
        `SELECT strftime('%Y-%m-%dT%H:%M:%SZ', at_ms / 1000, 'unixepoch') || ',' || battery || ',' || coalesce((
         SELECT samples.at_ms <= coalesce(seen_ms, until_ms, lease_ms) OR stays.id IN (SELECT value FROM json_each(:ongoing))
         FROM stays WHERE robot = :robot AND stays.at_ms <= samples.at_ms AND reason IS NOT 'called-off'
         ORDER BY stays.at_ms DESC LIMIT 1), 0) AS line
       FROM samples WHERE member = :robot AND at_ms BETWEEN :fromMs AND :toMs
       ORDER BY at_ms DESC LIMIT ${MAX_LEVELS}`,
      )
      .all({ robot, fromMs: this.kept(fromMs), toMs, ongoing });
    return ['time,percent,docked', ...rows.reverse().map(({ line }) => line), ''].join('\n');
  }

  /** The charges that began in the span: counts by pad, and a list of the newest. */
  charges({ fromMs, toMs }: Span, { pad = null, robot = null }: ChargeFilter = {}): ChargesAnswer {
    const { ongoing, corridors } = this.context;
    // A condition is omitted rather than made optional, so that SQLite can use its index.
    const where = `at_ms BETWEEN :fromMs AND :toMs AND reason IS NOT 'called-off'
    AND pad NOT IN (SELECT value FROM json_each(:corridors))
    ${pad === null ? '' : 'AND pad = :pad'} ${robot === null ? '' : 'AND robot = :robot'}`;
    const values = {
      fromMs: this.kept(fromMs),
      toMs,
      ongoing: JSON.stringify(ongoing()),
      // Earlier releases stored the stays in corridors with the charges.
      corridors: JSON.stringify([...corridors]),
      ...(pad !== null && { pad }),
      ...(robot !== null && { robot }),
    };
    const counted = this.statements
      .of(
        `SELECT pad, ${OUTCOME} AS outcome, count(*) AS count FROM stays WHERE ${where} GROUP BY +pad, outcome`,
      )
      .all(values) as { pad: string; outcome: ChargeOutcome; count: number }[];
    const pads = new Map<string, ChargeCounts>();
    for (const row of counted) {
      const counts = pads.get(row.pad) ?? { completed: 0, interrupted: 0, unknown: 0, ongoing: 0 };
      pads.set(row.pad, { ...counts, [row.outcome]: row.count });
    }
    const rows = this.statements
      .of(
        `SELECT pad, robot, at_ms AS fromMs, coalesce(seen_ms, until_ms, lease_ms, at_ms) AS untilMs,
         battery_before AS batteryBefore, battery_after AS batteryAfter, ${OUTCOME} AS outcome, reason, missed
       FROM stays WHERE ${where} ORDER BY at_ms DESC LIMIT ${MAX_CHARGES + 1}`,
      )
      .all(values) as unknown as (HistoryCharge & { missed: number | null })[];
    return {
      schemaVersion: 1,
      fromMs,
      toMs,
      pads: Object.fromEntries(pads),
      charges: rows.slice(0, MAX_CHARGES).map(({ missed, ...row }) => ({
        ...row,
        ...uncertaintyOf(missed),
        untilMs: row.outcome === 'ongoing' ? null : row.untilMs,
      })),
      truncated: rows.length > MAX_CHARGES,
    };
  }

  /** `view` provides the members' names and zones. */
  logbook({ fromMs, toMs }: Span, member: string, view: SwarmView, limit?: number): LogbookAnswer {
    const { statements, context } = this;
    const found = logbook({
      statements,
      member,
      view,
      limit,
      fromMs: this.kept(fromMs),
      toMs,
      gaps: (span) => this.gaps(span),
      ongoingStays: context.ongoing(),
      ongoingSpells: context.ongoingSpells(member),
    });
    return { schemaVersion: 1, member, fromMs, toMs, ...found };
  }

  /** The newest first. */
  commands({ fromMs, toMs }: Span): CommandsAnswer {
    const rows = this.all(
      'SELECT * FROM commands WHERE at_ms BETWEEN ? AND ? ORDER BY id DESC LIMIT ?',
      ...[this.kept(fromMs), toMs, MAX_COMMANDS],
    );
    return { schemaVersion: 1, commands: rows.map(commandOf) };
  }

  /** Yields the members' events as NDJSON, a few hundred lines at a time, at the reader's pace. */
  *trace(span: Span): Generator<string> {
    const [fromMs, toMs] = [this.kept(span.fromMs), span.toMs];
    const [ends] = this.all(
      'SELECT min(id) AS first, max(id) AS last FROM events WHERE at_ms BETWEEN ? AND ?',
      ...[fromMs, toMs],
    );
    let after = Number(ends!.first ?? 0) - 1;
    for (;;) {
      // The unary plus stops SQLite from using the time index, which would re-sort for each page.
      const rows = this.all(
        'SELECT id, what FROM events WHERE id > ? AND id <= ? AND +at_ms BETWEEN ? AND ? ORDER BY id LIMIT ?',
        ...[after, ends!.last ?? 0, fromMs, toMs, ROWS_A_PAGE],
      );
      if (rows.length === 0) return;
      after = rows.at(-1)!.id as number;
      yield rows.map(({ what }) => `${what}\n`).join('');
    }
  }

  private gaps({ fromMs, toMs }: Span): readonly HistoryGap[] {
    return this.context.gaps({ fromMs: this.kept(fromMs), toMs });
  }

  private kept(fromMs: number): number {
    return Math.max(fromMs, this.context.floorMs());
  }

  private all<Found = Row>(sql: string, ...values: (string | number | null)[]): Found[] {
    return this.statements.of(sql).all(...values) as Found[];
  }
}

/** A null zone matches all zones. */
const inZone = 'AND (? IS NULL OR zone = ?)';

function stayOf(row: Row, isOngoing: boolean): HistoryStay {
  const { pad, robot, epoch, counter, battery_before: before, battery_after: after } = row;
  const untilMs = row.until_ms ?? row.seen_ms ?? row.lease_ms ?? row.at_ms;
  const isEndUnknown = !isOngoing && row.until_ms === null && row.reason === null;
  return {
    pad: pad as string,
    robot: robot as string,
    fromMs: row.at_ms as number,
    untilMs: isOngoing ? null : (untilMs as number),
    ...uncertaintyOf(row.missed),
    ...(isEndUnknown && { isEndUnknown }),
    fence: epoch === null || counter === null ? null : [epoch as number, counter as number],
    ...(typeof before === 'number' && typeof after === 'number' && { battery: [before, after] }),
  };
}

function commandOf(row: Row): HistoryCommand {
  const { at_ms, asked_by, verb, member, reason, outcome, error, argument } = row;
  const asked = { verb, member, reason, ...(argument !== null && { argument }) };
  return { ...asked, atMs: at_ms, by: asked_by, outcome, error } as unknown as HistoryCommand;
}
