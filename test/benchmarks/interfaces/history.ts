/** Writes a history that ends now. One day goes through the recorder, and the others are copies. */

import { DatabaseSync } from 'node:sqlite';
import { columnsOf, TABLES, type Table, timeColumnsOf } from '../../../monitor/history/schema.ts';
import { fillHistory } from '../../monitor/history/fill.ts';

const DAY_MS = 86_400_000;
const SAMPLE_MS = 30_000;
/** Events and frames expire. Samples fill the longest range of a query, and most of the size limit. */
const KEPT_DAYS: Partial<Record<Table, number>> = { events: 7, frames: 7, samples: 31 };
const ID_COLUMNS = ['member', 'robot', 'pad', 'receiver'];

export function writeHistory(path: string, robots: number, days: number): void {
  const fromMs = Date.now() - days * DAY_MS;
  fillHistory({ path, robots, days: 1, maxBytes: 2 ** 29, endMs: fromMs + DAY_MS });
  using database = new DatabaseSync(path);
  // The recorded day has no activities, and only the battery levels at the end of a charge.
  database.exec(`PRAGMA journal_mode = OFF; PRAGMA synchronous = OFF; BEGIN;
    DELETE FROM samples; DELETE FROM periods;
    WITH RECURSIVE steps (step) AS (SELECT 0 UNION ALL SELECT step + 1 FROM steps LIMIT ${DAY_MS / SAMPLE_MS})
    INSERT INTO samples (at_ms, member, battery)
      SELECT ${fromMs} + step * ${SAMPLE_MS}, robot, 90 - step % 240 / 4
      FROM steps, (SELECT DISTINCT robot FROM stays) ORDER BY step;
    INSERT INTO activities (at_ms, until_ms, member, activity)
      SELECT at_ms, until_ms, robot, 'charging' FROM stays UNION ALL
      SELECT until_ms, lead(at_ms) OVER (PARTITION BY robot ORDER BY at_ms), robot, 'working'
      FROM stays WHERE until_ms IS NOT NULL ORDER BY 1`);
  for (const table of TABLES) {
    const columns = columnsOf(database, table).flatMap(({ name }) => (name === 'id' ? [] : name));
    const values = columns.map((name) => {
      if (timeColumnsOf(table).includes(name)) return `${name} + :shiftMs`;
      // The recorder's robot-1 and pad-1 are r1 and p1 in the swarm file.
      return ID_COLUMNS.includes(name) ? `replace(replace(${name}, 'obot-', ''), 'ad-', '')` : name;
    });
    database.exec(`CREATE TEMP TABLE day AS SELECT * FROM ${table}; DELETE FROM ${table}`);
    const copy = database.prepare(`INSERT INTO ${table} (${columns}) SELECT ${values} FROM day`);
    for (let day = Math.max(0, days - (KEPT_DAYS[table] ?? days)); day < days; day += 1)
      copy.run({ shiftMs: day * DAY_MS });
    database.exec('DROP TABLE day');
  }
  database.exec('COMMIT');
}
