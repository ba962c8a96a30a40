import { DatabaseSync } from 'node:sqlite';
import { expect, test } from 'vitest';
import { Statements } from '../../../monitor/history/rows.ts';
import { addMissing } from '../../../monitor/history/schema.ts';
import { series } from '../../../monitor/history/series.ts';

test('a point has the extremes of the last charge and the first samples, within the range', () => {
  using database = new DatabaseSync(':memory:');
  addMissing(database);
  database.exec(`
    INSERT INTO stays (robot, at_ms, seen_ms, battery_before, battery_after) VALUES ('r1', 1000, 2000, 20, 90);
    INSERT INTO samples (member, at_ms, battery) VALUES
      ('r2', 499, 1), ('r1', 3000, 89), ('r1', 9999, 88), ('r1', 10000, 87), ('r2', 15000, 50), ('r1', 15001, 2)`);
  const [span, kept] = [
    { fromMs: 0, toMs: 15_000 },
    { keptFromMs: 500, gaps: [] },
  ];
  expect(series(new Statements(database), span, 'battery', ['r1', 'r2'], kept)).toMatchObject({
    atMs: [0, 10_000],
    series: { r1: [88, 87], r2: [null, 50] },
    lowest: { r1: [20, 87] },
    highest: { r1: [90, 87] },
  });
});
