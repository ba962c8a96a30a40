/** What stays in a full history, and what becomes of the files of earlier releases. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, it } from 'vitest';
import { TABLES } from '../../../monitor/history/schema.ts';
import { RELEASES } from '../../released/releases.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { anAlarm, change, event, START_MS, type Stage, settle, stage } from './stage.ts';

const folder = scratchFolder();
const MB = 2 ** 20;
const DAY_MS = 86_400_000;
const EVER = { fromMs: 0, toMs: 2 * START_MS };

describe('in a full history', () => {
  const full = () =>
    stage(':memory:', { keepMs: null, maxBytes: 6 * MB, corridors: new Set(['way']) });
  const charge = (it: Stage, pad: string, counter: number) => {
    const entry = { pad, fence: [1, counter] };
    it.nowMs += 1000;
    it.hear(event(it.nowMs, 'r1', 'enter', entry));
    it.hear(event(it.nowMs, 'r1', 'exit', { ...entry, reason: 'done' }));
  };
  const repeat = (it: Stage, count: number, write: (n: number) => void) => {
    for (let n = 0; n < count; n += 1) {
      write(n);
      if (n % 250 === 249) settle(it);
    }
    settle(it);
    expect(it.history.status()).toMatchObject({ lost: 0, trouble: null });
    expect(it.history.status().bytes).toBeGreaterThan(1.7 * MB);
    expect(it.history.status().bytes).toBeLessThanOrEqual(2 * MB);
  };

  it.each([
    [
      'alarms',
      15_000,
      (it: Stage, n: number) =>
        it.history.updateAlarms([anAlarm(`a${n}`.padEnd(150), it.nowMs)], it.nowMs),
    ],
    ['passages through a corridor', 20_000, (it: Stage, n: number) => charge(it, 'way', n)],
    ['elections', 30_000, (it: Stage) => it.history.event(event(it.nowMs, 'r1', 'election'), null)],
  ])('a flood of %s does not displace charges', (_, count, write) => {
    const it = full();
    for (let n = 0; n < 2000; n += 1) charge(it, 'p1', n);
    repeat(it, count, (n) => write(it, n));
    expect(it.history.queries.charges(EVER).pads.p1!.completed).toBe(2000);
  });

  it("a robot's charges give its battery levels where the samples are gone", () => {
    const it = full();
    const entry = { pad: 'p1', fence: [1, 1] };
    it.state({ battery: 20 });
    it.hear(event(it.nowMs, 'r1', 'enter', entry));
    for (const battery of [40, 60, 90]) {
      it.nowMs += 60_000;
      it.state({ phase: 'charging', battery });
    }
    it.hear(event(it.nowMs, 'r1', 'exit', { ...entry, reason: 'done' }));
    const levels = () => {
      const span = { fromMs: START_MS, toMs: START_MS + 180_000 };
      return it.history.queries.series(span, 'battery', ['r1']).series.r1;
    };
    settle(it);
    expect(levels()).toEqual([20, 40, 60, 90]);
    repeat(it, 30_000, (n) =>
      it.history.battery(`robot-with-a-long-name-${n % 500}`, 50, it.nowMs + n * 100),
    );
    expect(levels()).toEqual([20, 90]);
  });

  it('the oldest charges go last, and recent detail remains', () => {
    const it = full();
    it.history.event(event(it.nowMs, 'r1', 'election'), null);
    repeat(it, 25_000, (n) => charge(it, 'p1', n));
    const { pads, charges } = it.history.queries.charges(EVER);
    expect(pads.p1!.completed).toBeGreaterThan(15_000);
    expect(pads.p1!.completed).toBeLessThan(25_000);
    expect(it.history.status().sinceMs).toBe(it.nowMs - 1000 * (pads.p1!.completed - 1));
    expect(charges[0]!.fromMs).toBe(it.nowMs);
    expect(it.history.queries.around(EVER, null).events.length).toBeGreaterThan(200);
  });
});

it.each([
  [null, { events: 0, samples: 1, marks: 1 }],
  [30 * DAY_MS, { events: 1, samples: 1, marks: 1 }],
  [DAY_MS, { events: 0, samples: 0, marks: 0 }],
])('after 8 days with the age limit %s, what remains is %j', (keepMs, expected) => {
  const path = join(folder, `keep-${keepMs}`);
  const it = stage(path, { keepMs });
  it.history.event(event(START_MS, 'r1', 'election'), null);
  it.history.battery('r1', 50, START_MS);
  it.nowMs += 8 * DAY_MS;
  settle(it);
  it.history.close();
  const counts = Object.entries(rowsIn(path)).map(([table, rows]) => [table, rows.length]);
  expect(Object.fromEntries(counts)).toMatchObject(expected);
});

function rowsIn(path: string): Record<string, Record<string, unknown>[]> {
  const database = new DatabaseSync(path);
  const rows = TABLES.filter((table) => database.prepare(`PRAGMA table_info(${table})`).get()).map(
    (table) => [table, database.prepare(`SELECT * FROM ${table} ORDER BY id`).all()],
  );
  database.close();
  return Object.fromEntries(rows);
}

describe.each(RELEASES)('the history of release $name', (release) => {
  const { toMs } = JSON.parse(release.unpacked('history.json.br').toString());
  const copy = (name: string) => {
    const path = join(folder, `${release.name}-${name}`);
    writeFileSync(path, release.unpacked('history.sqlite.br'));
    return path;
  };

  it.each([
    ['six days later', 6 * DAY_MS],
    ['a year ahead', 365 * DAY_MS],
    ['in 1970', -toMs],
  ])('keeps every row when it is opened with a clock %s', (name, aheadMs) => {
    const path = copy(name);
    const before = rowsIn(path);
    const it = stage(path, { keepMs: 7 * DAY_MS }, { nowMs: toMs + 60_000, aheadMs });
    it.nowMs += 3_600_000;
    settle(it);
    it.history.close();
    expect(it.warnings).toEqual([]);
    // Alarms, spells and activities that were open get an end.
    const [alarms, spells, activities] = [before.alarms, before.spells, before.activities].map(
      (rows) => rows?.map((row) => ({ ...row, until_ms: row.until_ms ?? expect.any(Number) })),
    );
    expect(rowsIn(path)).toMatchObject({
      ...before,
      alarms,
      ...(spells && { spells }),
      ...(activities && { activities }),
    });
    expect(before.events!.length).toBeGreaterThan(50);
  });

  it('gets the outcomes of its charges from its events', () => {
    const path = copy('outcomes');
    const { events, stays } = rowsIn(path);
    const exits = events!.filter((row) => row.event === 'exit');
    // A robot that died on the pad has no exit. Since 0.3.0, its stay has a reason nevertheless.
    const unended = stays!.flatMap(({ until_ms, reason }) => (until_ms ? [] : (reason ?? [])));
    const { history } = stage(path, { keepMs: null }, { nowMs: toMs + DAY_MS });
    const reasons = history.queries.charges(EVER).charges.flatMap(({ reason }) => reason ?? []);
    expect(reasons.sort()).toEqual(
      [...exits.map(({ what }) => JSON.parse(what as string).reason), ...unended].sort(),
    );
    expect(reasons).toContain('done');
  });

  it('continues after a rollback, during which the release added rows', () => {
    const path = copy('rollback');
    const first = stage(path, {}, { nowMs: toMs + 60_000 });
    const { id } = first.history.event(event(first.nowMs, 'r1', 'boot'), null);
    first.history.close();
    const database = new DatabaseSync(path);
    expect(database.prepare('PRAGMA user_version').get()).toEqual({ user_version: 1 });
    database.exec(
      `INSERT INTO events (at_ms, member, event, what) VALUES (${toMs + 70_000}, 'r1', 'boot', '{}')`,
    );
    database.close();
    const second = stage(path, {}, { nowMs: toMs + 80_000 });
    expect(second.history.event(event(second.nowMs, 'r1', 'boot'), null).id).toBe(id + 2);
    settle(second);
    expect(second.history.status()).toMatchObject({ lost: 0, trouble: null });
  });
});

describe('a charge that an earlier release recorded during a rollback', () => {
  /** Writes the columns of release 0.2.0. Only the first of the two charges has its `exit` event. */
  function rolledBack(name: string): string {
    const path = join(folder, name);
    stage(path).history.close();
    return change(
      path,
      `
      INSERT INTO stays (at_ms, until_ms, pad, robot, epoch, counter) VALUES
        (${START_MS + 1000}, ${START_MS + 5000}, 'p1', 'r1', 1, 7),
        (${START_MS + 6000}, ${START_MS + 9000}, 'p1', 'r2', 1, 8);
      INSERT INTO events (at_ms, member, event, pad, what) VALUES
        (${START_MS + 5000}, 'r1', 'exit', 'p1', '{"fence":[1,7],"reason":"done"}')`,
    );
  }

  function outcomesIn(path: string): string[] {
    const { history } = stage(path, {}, { nowMs: START_MS + 60_000 });
    const { charges } = history.queries.charges(EVER);
    history.close();
    return charges.map(({ robot, outcome }) => `${robot} ${outcome}`);
  }

  it('gets its outcome at the next upgrade, and keeps it after the events expire', () => {
    const path = rolledBack('upgraded-again');
    expect(outcomesIn(path)).toEqual(['r2 unknown', 'r1 completed']);
    const later = change(path, `UPDATE events SET event = 'boot'`);
    expect(outcomesIn(later)).toEqual(['r2 unknown', 'r1 completed']);
  });

  it('gets its outcome when it is recovered from an unusable file', () => {
    const path = change(rolledBack('recovered'), 'PRAGMA user_version = 99');
    expect(outcomesIn(path)).toEqual(['r2 unknown', 'r1 completed']);
  });
});
