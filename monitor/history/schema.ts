/**
 * The history's tables, and the version stored in the file (`user_version`).
 *
 * Rows are written in time order, so the lowest ids are the oldest rows and are trimmed first
 * (trim.ts). All times are milliseconds since 1970 on the monitor's clock, corrected by clock.ts.
 *
 * Opening an older file adds the tables and columns that it lacks (open.ts). Therefore every column
 * is nullable or has a default, and nothing is ever renamed. The version must stay the same,
 * because an older monitor rejects a file with a higher one.
 */

import { DatabaseSync } from 'node:sqlite';

export const SCHEMA_VERSION = 1;

const SCHEMA = `
CREATE TABLE IF NOT EXISTS events (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, zone TEXT, member TEXT NOT NULL DEFAULT '', event TEXT NOT NULL DEFAULT '',
  pad TEXT, what TEXT NOT NULL DEFAULT '{}');
CREATE INDEX IF NOT EXISTS events_at ON events (at_ms);

CREATE TABLE IF NOT EXISTS frames (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, zone TEXT NOT NULL DEFAULT '', member TEXT NOT NULL DEFAULT '', kind TEXT NOT NULL DEFAULT '',
  receiver TEXT, pad TEXT, bytes INTEGER NOT NULL DEFAULT 0);
CREATE INDEX IF NOT EXISTS frames_at ON frames (at_ms);

-- lease_ms: the end of the last reported lease. seen_ms: when the robot was last heard on the pad.
-- missed, here and in other tables: the bits of spans.ts. wait_ms: the wait that the admission ended.
-- notes, here and in spells: the robot's reasons as in logbook-text.ts, separated by spaces.
CREATE TABLE IF NOT EXISTS stays (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, until_ms INTEGER, lease_ms INTEGER, zone TEXT,
  pad TEXT NOT NULL DEFAULT '', robot TEXT NOT NULL DEFAULT '', epoch INTEGER, counter INTEGER,
  seen_ms INTEGER, reason TEXT, standby INTEGER, battery_before INTEGER, battery_after INTEGER, notes TEXT,
  missed INTEGER, wait_ms INTEGER);
CREATE INDEX IF NOT EXISTS stays_at ON stays (at_ms);
CREATE INDEX IF NOT EXISTS stays_pad ON stays (pad, at_ms);
CREATE INDEX IF NOT EXISTS stays_robot ON stays (robot, at_ms);

-- Stays in corridors. They can far outnumber charges, so they are trimmed separately.
CREATE TABLE IF NOT EXISTS passages (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, until_ms INTEGER, lease_ms INTEGER, zone TEXT,
  pad TEXT NOT NULL DEFAULT '', robot TEXT NOT NULL DEFAULT '', epoch INTEGER, counter INTEGER,
  seen_ms INTEGER, reason TEXT, missed INTEGER);
CREATE INDEX IF NOT EXISTS passages_at ON passages (at_ms);

CREATE TABLE IF NOT EXISTS marks (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, zone TEXT, what TEXT NOT NULL DEFAULT '', member TEXT NOT NULL DEFAULT '',
  pad TEXT, epoch INTEGER, text TEXT NOT NULL DEFAULT '');
CREATE INDEX IF NOT EXISTS marks_at ON marks (at_ms);

-- lead_ms: how long the alarm had lasted with other codes.
CREATE TABLE IF NOT EXISTS alarms (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, until_ms INTEGER, alarm TEXT NOT NULL DEFAULT '', kind TEXT NOT NULL DEFAULT '',
  severity TEXT NOT NULL DEFAULT '', zone TEXT, member TEXT, pad TEXT, text TEXT NOT NULL DEFAULT '', mend TEXT NOT NULL DEFAULT '',
  code TEXT, missed INTEGER, lead_ms INTEGER);
CREATE INDEX IF NOT EXISTS alarms_at ON alarms (at_ms);
CREATE INDEX IF NOT EXISTS alarms_member ON alarms (member);
CREATE INDEX IF NOT EXISTS alarms_pad ON alarms (pad) WHERE pad IS NOT NULL;

-- Times in which a member waited, or was on hold, parked or offline. battery: the level at the start.
-- working: the robot kept working while it waited.
CREATE TABLE IF NOT EXISTS spells (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, until_ms INTEGER, member TEXT NOT NULL DEFAULT '',
  kind TEXT NOT NULL DEFAULT '', pad TEXT, reason TEXT, battery INTEGER, notes TEXT,
  missed INTEGER, working INTEGER);
CREATE INDEX IF NOT EXISTS spells_at ON spells (at_ms);
CREATE INDEX IF NOT EXISTS spells_member ON spells (member, at_ms);

-- What each robot was doing, for the timeline. A gap means that the monitor did not know.
CREATE TABLE IF NOT EXISTS activities (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, until_ms INTEGER, member TEXT NOT NULL DEFAULT '',
  activity TEXT NOT NULL DEFAULT '', missed INTEGER);
CREATE INDEX IF NOT EXISTS activities_at ON activities (at_ms);
CREATE INDEX IF NOT EXISTS activities_member ON activities (member, at_ms);

CREATE TABLE IF NOT EXISTS commands (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, asked_by TEXT NOT NULL DEFAULT '', verb TEXT NOT NULL DEFAULT '',
  member TEXT NOT NULL DEFAULT '', reason TEXT, outcome TEXT NOT NULL DEFAULT '', error TEXT, argument TEXT);
CREATE INDEX IF NOT EXISTS commands_at ON commands (at_ms);
CREATE INDEX IF NOT EXISTS commands_member ON commands (member, at_ms);

CREATE TABLE IF NOT EXISTS samples (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, member TEXT NOT NULL DEFAULT '', battery INTEGER NOT NULL DEFAULT 0);
CREATE INDEX IF NOT EXISTS samples_of ON samples (member, at_ms);

CREATE TABLE IF NOT EXISTS figures (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, wait_p50_ms REAL, wait_p99_ms REAL,
  frames_per_entry REAL, radio_share TEXT NOT NULL DEFAULT '{}');
CREATE INDEX IF NOT EXISTS figures_at ON figures (at_ms);

-- Times in which the monitor was watching. gap: the cause of the gap before it; null if there is none.
CREATE TABLE IF NOT EXISTS watches (
  id INTEGER PRIMARY KEY, at_ms INTEGER NOT NULL DEFAULT 0, until_ms INTEGER, gap TEXT);
CREATE INDEX IF NOT EXISTS watches_at ON watches (at_ms);

-- period: JSON, as in clock.ts.
CREATE TABLE IF NOT EXISTS periods (id INTEGER PRIMARY KEY, period TEXT NOT NULL DEFAULT '');
`;

/**
 * Releases up to 0.2.0 keep the reason for the end of a stay only in the `exit` event, and leave
 * `seen_ms` empty. Stays that are older than all events are skipped without a search.
 */
const COPY_REASONS = `UPDATE stays SET reason = found.reason FROM (
  SELECT id, (
    SELECT what ->> 'reason' FROM events
    WHERE at_ms BETWEEN stays.until_ms AND stays.until_ms + 1000 AND event = 'exit'
      AND member = stays.robot AND pad = stays.pad AND json_valid(what)
      AND what ->> '$.fence[1]' IS stays.counter
    ORDER BY at_ms LIMIT 1) AS reason
  FROM stays WHERE until_ms >= (SELECT min(at_ms) - 1000 FROM events)
    AND seen_ms IS NULL AND stays.reason IS NULL) AS found
  WHERE stays.id = found.id AND found.reason IS NOT NULL`;

/** Completes the rows of earlier releases. After a rollback, these can be anywhere in the file. */
export function backfill(database: DatabaseSync): void {
  database.exec(COPY_REASONS);
}

/** The tables with dated rows. */
export const TABLES = [
  'events',
  'frames',
  'stays',
  'passages',
  'marks',
  'alarms',
  'spells',
  'activities',
  'commands',
  'samples',
  'figures',
  'watches',
] as const;
export type Table = (typeof TABLES)[number];

/** A row id for each table. Ids are never reused, even after a table has been emptied. */
export type RowIds = Readonly<Record<Table, number>>;
export const NO_IDS = Object.fromEntries(TABLES.map((table) => [table, 0])) as RowIds;

const END_COLUMNS: Partial<Record<Table, readonly string[]>> = {
  stays: ['until_ms', 'lease_ms', 'seen_ms'],
  passages: ['until_ms', 'lease_ms', 'seen_ms'],
  watches: ['until_ms'],
  alarms: ['until_ms'],
  spells: ['until_ms'],
  activities: ['until_ms'],
};

export function timeColumnsOf(table: Table): readonly string[] {
  return ['at_ms', ...(END_COLUMNS[table] ?? [])];
}

interface Column {
  readonly name: string;
  readonly type: string;
  readonly notnull: number;
  readonly dflt_value: string | null;
}

/** Empty if the table does not exist. */
export function columnsOf(database: DatabaseSync, table: Table): readonly Column[] {
  return database.prepare(`PRAGMA table_info(${table})`).all() as unknown as Column[];
}

/** What the files of earlier releases lack. Adding these is routine, and is not reported. */
const ADDED_LATER =
  /^(?:passages|activities|spells|watches|\w+\.missed|spells\.(?:notes|working)|commands\.argument|alarms\.(?:code|lead_ms)|(?:stays|passages)\.(?:seen_ms|reason|standby|battery_before|battery_after|notes|wait_ms))$/;

/** Creates missing tables and columns, and returns their names, such as `marks` or `events.pad`. */
export function addMissing(database: DatabaseSync): readonly string[] {
  const whole = new DatabaseSync(':memory:');
  whole.exec(SCHEMA);
  const added: string[] = [];
  database.exec('BEGIN');
  for (const table of TABLES) {
    const there = new Set(columnsOf(database, table).map(({ name }) => name));
    if (there.size === 0) added.push(table);
    else
      for (const { name, type, notnull, dflt_value } of columnsOf(whole, table)) {
        if (there.has(name)) continue;
        const rule = notnull ? `NOT NULL DEFAULT ${dflt_value}` : '';
        database.exec(`ALTER TABLE ${table} ADD COLUMN ${name} ${type} ${rule}`);
        added.push(`${table}.${name}`);
      }
  }
  database.exec(SCHEMA);
  backfill(database);
  database.exec(`PRAGMA user_version = ${SCHEMA_VERSION}; COMMIT;`);
  whole.close();
  return added.filter((name) => !ADDED_LATER.test(name));
}
