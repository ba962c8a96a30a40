/** What the history gives back, and how it stays within its bounds. */

import { readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, it } from 'vitest';
import { RowQueue, Statements } from '../../../monitor/history/rows.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { anAlarm, change, event, START_MS, type Stage, stage } from './stage.ts';

const folder = scratchFolder();
let files = 0;
const newPath = () => join(folder, `history-${++files}.sqlite`);
const ALL = { fromMs: START_MS - 1000, toMs: START_MS + 86_400_000 };

/** A message without the temporary path of its file. */
function portable(message = ''): string {
  return message.replaceAll(folder, '<folder>').replace(/history-\d+/g, 'history');
}

function refusal(path: string): string {
  try {
    stage(path);
    return 'opened';
  } catch (error) {
    return portable((error as Error).message);
  }
}

describe('stays', () => {
  /** Passes an event through the fold, at its time. */
  function hear(it: Stage, ...given: Parameters<typeof event>): void {
    it.nowMs = given[0];
    it.hear(event(...given));
    it.history.flush();
  }

  it('last from enter to exit, and include the fence', () => {
    const it = stage(newPath());
    const at = START_MS;
    it.state({ zone: 'east' });
    hear(it, at, 'r1', 'enter', { pad: 'p1', fence: [2, 3], until: 3000 });
    hear(it, at + 500, 'r1', 'exit', { pad: 'p1', reason: 'full' });
    expect(it.history.queries.timeline(ALL, 'east').stays).toEqual([
      { pad: 'p1', robot: 'r1', fromMs: at, untilMs: at + 500, fence: [2, 3] },
    ]);
    expect(it.history.queries.timeline(ALL, 'west').stays).toEqual([]);
  });

  it('have an unknown end after their last renewal if no exit arrives', () => {
    const it = stage(newPath());
    const at = START_MS;
    hear(it, at, 'r1', 'enter', { pad: 'p1', fence: [2, 3], until: 3000 });
    hear(it, at + 2000, 'r1', 'renew', { pad: 'p1', fence: [2, 3], until: 5000 });
    const staysAt = (atMs: number) => {
      it.nowMs = atMs;
      it.fold.tick(atMs);
      it.history.updateStays(it.fold.records(it.nowMs).stays);
      it.history.flush();
      return it.history.queries.timeline(ALL, null).stays;
    };
    expect(staysAt(at + 4900)).toMatchObject([{ untilMs: null }]);
    expect(staysAt(at + 9000)).toMatchObject([{ untilMs: at + 2000, isEndUnknown: true }]);
  });

  it.each([
    ['released', [2, 3], START_MS + 9000],
    ['restarted', [2, 3], START_MS + 9000],
    ['lease-over', [2, 3], null],
    ['released', [2, 1], null],
  ])('without an exit: an acceptor ends a lease as %s, fence %j', (reason, fence, untilMs) => {
    const it = stage(newPath());
    const docked = { pad: 'p1', fence: [2, 3], until: 180_000 };
    hear(it, START_MS, 'r1', 'renew', docked);
    hear(it, START_MS + 9000, 'r2', 'release', { pad: 'p1', fence, robot: 'r1', reason });
    // A renewal that arrives late begins no second stay.
    hear(it, START_MS + 9500, 'r1', 'renew', docked);
    expect(it.history.queries.timeline(ALL, null).stays).toMatchObject([{ untilMs }]);
  });

  it('are recorded from the first renewal if the monitor missed their start', () => {
    const it = stage(newPath());
    hear(it, START_MS, 'r1', 'renew', { pad: 'p1', until: 3000 });
    hear(it, START_MS + 9, 'r1', 'exit', { pad: 'p1' });
    expect(it.history.queries.timeline(ALL, null).stays).toMatchObject([
      { untilMs: START_MS + 9, isSinceUnknown: true },
    ]);
  });
});

describe('marks, alarms and commands', () => {
  it('records elections and mints, and each leader once', () => {
    const { history } = stage(newPath());
    history.event(event(START_MS, 'r1', 'election'), 'east');
    history.event(event(START_MS + 1, 'r2', 'leader', { leader: 'r2', epoch: 4 }), 'east');
    history.event(event(START_MS + 2, 'r1', 'leader', { leader: 'r2', epoch: 4 }), 'east');
    history.event(event(START_MS + 3, 'r2', 'mint', { pad: 'p1', epoch: 4, reason: 'lost' }), null);
    history.flush();
    const { marks } = history.queries.timeline(ALL, null);
    expect(marks.map(({ text: _, ...mark }) => mark)).toEqual([
      { atMs: START_MS, what: 'election', from: 'r1', pad: null, epoch: null },
      { atMs: START_MS + 1, what: 'leader', from: 'r2', pad: null, epoch: 4 },
      { atMs: START_MS + 3, what: 'mint', from: 'r2', pad: 'p1', epoch: 4 },
    ]);
    expect(marks.map(({ text }) => text)).toMatchInlineSnapshot(`
      [
        "r1 starts an election",
        "r2 becomes the leader",
        "r2 issues a new token for p1: lost",
      ]
    `);
  });

  it('records the end of an alarm, even after the monitor has crashed', () => {
    const path = newPath();
    const first = stage(path);
    first.history.updateAlarms([anAlarm('a', START_MS), anAlarm('b', START_MS)], START_MS);
    first.history.updateAlarms([anAlarm('b', START_MS)], START_MS + 50);
    first.history.flush();
    const [a, b] = first.history.queries.timeline(ALL, null).alarms;
    expect(a).toEqual({ ...anAlarm('a', START_MS), untilMs: START_MS + 50 });
    expect(b).toEqual({ ...anAlarm('b', START_MS), untilMs: null });
    const none = { waitP50Ms: null, waitP99Ms: null, framesPerEntry: null, radioShare: {} };
    const rest = { entries: 0, entriesInAll: 0, framesPerSecond: null };
    first.nowMs += 70;
    first.history.figures({ ...none, ...rest }, START_MS + 70);
    first.history.close();
    const second = stage(path);
    expect(second.history.queries.timeline(ALL, null).alarms[1]!.untilMs).toBe(START_MS + 70);
  });

  it('records one row for each code of an alarm', () => {
    const { history } = stage(newPath());
    const changed = { ...anAlarm('a', START_MS), code: 'no-charge' } as const;
    history.updateAlarms([anAlarm('a', START_MS)], START_MS);
    history.updateAlarms([changed], START_MS + 50);
    history.updateAlarms([changed], START_MS + 60);
    history.updateAlarms([], START_MS + 80);
    history.flush();
    expect(history.queries.timeline(ALL, null).alarms).toMatchObject([
      { code: 'member-offline', sinceMs: START_MS, untilMs: START_MS + 50 },
      { code: 'no-charge', sinceMs: START_MS + 50, untilMs: START_MS + 80 },
    ]);
  });

  it('records the sender, reason and outcome of each command', () => {
    const { history } = stage(newPath());
    const asked = { verb: 'release', member: 'p1', reason: 'r1 is stuck on it' } as const;
    const number = history.command({
      ...{ ...asked, atMs: START_MS, by: 'alice', outcome: 'sent', error: null },
    });
    history.flush();
    expect(history.queries.commands(ALL).commands[0]!.outcome).toBe('sent');
    history.commandEnded(number, 'refused', 'nobody is on it');
    history.flush();
    expect(history.queries.commands(ALL)).toEqual({
      schemaVersion: 1,
      commands: [
        { ...asked, atMs: START_MS, by: 'alice', outcome: 'refused', error: 'nobody is on it' },
      ],
    });
  });
});

describe('events, frames and traces', () => {
  it('returns only the records around a given time', () => {
    const { history } = stage(newPath());
    for (const offset of [0, 1000, 2000]) {
      history.event(event(START_MS + offset, 'r1', 'request', { n: offset }), 'east');
      const ends = { from: 'r1', to: null, pad: 'p1' };
      history.frame({ atMs: START_MS + offset, zone: 'east', kind: 'hold', bytes: 40, ...ends });
    }
    history.flush();
    const around = history.queries.around(
      { fromMs: START_MS + 500, toMs: START_MS + 1500 },
      'east',
    );
    expect(around.events.map(({ what }) => what)).toMatchObject([{ n: 1000 }]);
    expect(around.frames).toMatchObject([{ atMs: START_MS + 1000, kind: 'hold', bytes: 40 }]);
    expect(around.truncated).toBe(false);
  });

  it("returns the members' records verbatim, in as many chunks as needed", () => {
    const { history } = stage(newPath());
    const events = Array.from({ length: 1203 }, (_, n) =>
      event(START_MS + n, 'r1', 'body', { phase: '<b>"ü\u2028', n }),
    );
    for (const one of events) history.event(one, null);
    history.flush();
    const pieces = [...history.queries.trace(ALL)];
    expect(pieces).toHaveLength(3);
    const lines = pieces.join('').trimEnd().split('\n');
    expect(lines.map((line) => JSON.parse(line))).toEqual(events.map(({ what }) => what));
  });

  it('continues numbering events after a restart', () => {
    const path = newPath();
    const first = stage(path);
    expect(first.history.event(event(START_MS, 'r1', 'boot'), null).id).toBe(1);
    first.history.close();
    expect(stage(path).history.event(event(START_MS, 'r1', 'boot'), null).id).toBe(2);
  });
});

describe('series', () => {
  it('downsamples battery levels to at most 2,000 points, in equal-length columns', () => {
    const { history } = stage(newPath());
    for (let at = 0; at < 5000; at += 1) {
      for (const robot of ['r1', 'r2'])
        history.battery(robot, 100 - (at % 90), START_MS + at * 15_000);
      if (at % 1000 === 0) history.flush();
    }
    history.flush();
    const answer = history.queries.series(
      { fromMs: START_MS, toMs: START_MS + 5000 * 15_000 },
      'battery',
      [],
    );
    expect(Object.keys(answer.series)).toEqual(['r1', 'r2']);
    expect(answer.atMs.length).toBeGreaterThan(1900);
    expect(answer.atMs.length).toBeLessThanOrEqual(2000);
    expect(answer.series.r1).toHaveLength(answer.atMs.length);
    expect(answer.series.r1![0]).toBe(98);
    expect([answer.lowest!.r1![0], answer.highest!.r1![0]]).toEqual([98, 100]);
    expect([...answer.atMs]).toEqual([...answer.atMs].sort((a, b) => a - b));
  });

  it('samples a battery every 30 s, and every 10 s while it changes', () => {
    const { history } = stage(newPath());
    for (let second = 0; second <= 60; second += 1) {
      history.battery('still', 50, START_MS + second * 1000);
      history.battery('busy', 50 + (second % 2) + second / 2, START_MS + second * 1000);
    }
    history.flush();
    const { series, atMs } = history.queries.series(ALL, 'battery', ['still', 'busy', 'unknown']);
    const count = (of: string) => series[of]!.filter((value) => value !== null).length;
    expect(atMs.length).toBeGreaterThan(0);
    expect(Object.keys(series).sort()).toEqual(['busy', 'still']);
    const rows = history.queries.series(
      { fromMs: START_MS, toMs: START_MS + 60_000 },
      ...(['battery', ['still', 'busy']] as const),
    );
    expect(rows.series.still!.filter((value) => value !== null)).toHaveLength(3);
    expect(rows.series.busy!.filter((value) => value !== null)).toHaveLength(7);
    expect(count('still')).toBe(2); // buckets of 43 s over a day
  });

  it('include wait times and shares of radio traffic', () => {
    const { history } = stage(newPath());
    const figures = (p50: number | null, share: Record<string, number>) => ({
      ...{ entries: 1, entriesInAll: 1, framesPerSecond: 2, framesPerEntry: 11 },
      ...{ waitP50Ms: p50, waitP99Ms: 900, radioShare: share },
    });
    history.figures(figures(null, { hold: 1 }), START_MS);
    history.figures(figures(300, { hold: 0.5, beat: 0.5 }), START_MS + 10_000);
    history.flush();
    const span = { fromMs: START_MS, toMs: START_MS + 20_000 };
    expect(history.queries.series(span, 'wait', [])).toEqual({
      schemaVersion: 1,
      name: 'wait',
      atMs: [START_MS, START_MS + 10_000],
      series: { p50: [null, 300], p99: [900, 900] },
    });
    expect(history.queries.series(span, 'radio-share', []).series).toEqual({
      hold: [1, 0.5],
      beat: [null, 0.5],
    });
    expect(history.queries.series(span, 'frames-per-entry', []).series).toEqual({
      framesPerEntry: [11, 11],
    });
  });
});

describe('bounds', () => {
  const fill = (history: ReturnType<typeof stage>['history'], from: number, count: number) => {
    for (let n = 0; n < count; n += 1) {
      history.event(event(START_MS + from + n, 'r1', 'body', { filling: 'x'.repeat(400) }), null);
      if (n % 5000 === 4999) history.flush();
    }
    history.flush();
  };

  it('deletes rows that are older than the retention period', () => {
    const it = stage(newPath(), { keepMs: 10_000 });
    fill(it.history, 0, 3000);
    it.nowMs = START_MS + 12_000;
    while (it.history.trim());
    const { events } = it.history.queries.around(ALL, null);
    expect(events[0]!.atMs).toBe(START_MS + 2000);
    expect(events).toHaveLength(1000);
    expect(it.history.status().sinceMs).toBe(START_MS + 2000);
  });

  it('stays below its size limit by deleting the oldest rows and freeing space in short steps', () => {
    const path = newPath();
    const it = stage(path, { maxBytes: 12 * 1024 * 1024 });
    fill(it.history, 0, 25_000);
    const before = statSync(path).size;
    let steps = 0;
    while (it.history.trim()) steps += 1;
    expect(steps).toBeGreaterThan(3);
    expect(it.history.status().bytes).toBeLessThanOrEqual(8 * 1024 * 1024);
    fill(it.history, 25_000, 10);
    it.history.close();
    expect(statSync(path).size).toBeLessThan(before);
    const kept = stage(path).history.queries.around(
      { fromMs: START_MS + 24_990, toMs: START_MS + 26_000 },
      null,
    );
    expect(kept.events).toHaveLength(20);
  });

  it('keeps events for longer than frames', () => {
    const it = stage(newPath(), { maxBytes: 12 * 1024 * 1024 });
    const last = { from: 'r1', kind: 'hold', to: null, pad: 'p1', bytes: 25, zone: 'east' };
    for (let n = 0; n < 120_000; n += 1) {
      const atMs = START_MS + n;
      it.history.frame({ ...last, atMs });
      if (n % 6 === 0)
        it.history.event(event(atMs, 'r1', 'body', { filling: 'x'.repeat(200) }), null);
      if (n % 5000 === 4999) it.history.flush();
    }
    while (it.history.trim());
    const at = (n: number) => {
      const span = { fromMs: START_MS + n, toMs: START_MS + n + 100 };
      const { events, frames } = it.history.queries.around(span, null);
      return [events.length > 0, frames.length > 0];
    };
    expect([at(0), at(60_000), at(119_800)]).toEqual([
      [false, false],
      [true, false],
      [true, true],
    ]);
  });

  it('continues if the file cannot grow, warns once, and recovers', () => {
    const it = stage(newPath(), { maxBytes: 1024 * 1024 });
    // Nothing trims here: SQLite refuses at its last bound, as it does on a full disk.
    fill(it.history, 0, 25_000);
    expect(it.warnings).toHaveLength(1);
    expect(portable(it.warnings[0])).toMatchInlineSnapshot(
      `"cannot write the history: database or disk is full. Free up disk space for <folder>/history.sqlite; retrying every 30 s"`,
    );
    expect(it.history.status().lost).toBeGreaterThan(1000);
    expect(it.history.status().trouble).not.toBe(null);
    // Room, and half a minute later.
    it.nowMs += 90_000_000;
    while (it.history.trim());
    it.history.event(event(it.nowMs, 'r9', 'boot'), null);
    it.history.flush();
    expect(it.warnings.slice(1)).toMatchInlineSnapshot(`
      [
        "the history can be written again",
      ]
    `);
    expect(it.history.status().trouble).toBe(null);
  });

  it('buffers a bounded number of rows between two batches', () => {
    const { history } = stage(newPath());
    for (let n = 0; n < 20_500; n += 1) history.event(event(START_MS, 'r1', 'boot'), null);
    history.flush();
    expect(history.status().lost).toBe(500);
  });
});

describe('a batch', () => {
  it('is written atomically, and stays queued if the write fails', () => {
    const database = new DatabaseSync(':memory:');
    database.exec('CREATE TABLE numbers (id INTEGER PRIMARY KEY)');
    const rows = new RowQueue(10);
    const statements = new Statements(database);
    const insert = 'INSERT INTO numbers VALUES (?)';
    for (const id of [1, 2, 2]) rows.add(insert, id);
    expect(() => rows.writeTo(statements)).toThrow(/UNIQUE/);
    expect(database.isTransaction).toBe(false);
    expect(database.prepare('SELECT * FROM numbers').all()).toEqual([]);
    rows.drop();
    expect(rows.lost).toBe(3);
    rows.add(insert, 3);
    rows.writeTo(statements);
    expect(database.prepare('SELECT * FROM numbers').all()).toEqual([{ id: 3 }]);
  });
});

describe('files that are no history', () => {
  it.each([
    ['text', 'this is no database, but somebody needs it'.repeat(100)],
    ['nothing of sense', `SQLite format 3\0${'\xff'.repeat(5000)}`],
  ])('sets %s aside, as it is', (_, bytes) => {
    const path = newPath();
    writeFileSync(path, bytes, 'latin1');
    const it = stage(path);
    expect(it.warnings).toHaveLength(1);
    expect(portable(it.warnings[0])).toMatchSnapshot();
    const backup = readdirSync(folder).find((name) => path.endsWith(name.split('.aside')[0]!));
    expect(backup).toBeDefined();
    expect(readFileSync(`${path}.aside-${START_MS}`, 'latin1')).toBe(bytes);
    expect(statSync(path).mode & 0o777).toBe(0o600);
    it.history.event(event(START_MS, 'r1', 'boot'), null);
    it.history.flush();
    expect(it.history.queries.around(ALL, null).events).toHaveLength(1);
  });

  it("does not modify another application's database", () => {
    const path = change(newPath(), 'CREATE TABLE events (day TEXT)');
    expect(refusal(path)).toMatchInlineSnapshot(
      `"<folder>/history.sqlite is not a Roost history: move it, or choose another file with --history"`,
    );
  });

  it('allows only one monitor at a time', () => {
    const path = newPath();
    const first = stage(path);
    expect(refusal(path)).toMatchInlineSnapshot(
      `"<folder>/history.sqlite is in use by another monitor: stop that monitor, or choose another file with --history"`,
    );
    first.history.close();
    expect(stage(path).warnings).toEqual([]);
  });

  it('starts a new file with the readable rows if the open file is corrupted', () => {
    const path = newPath();
    // More than SQLite keeps in memory.
    written(path, 8000, 1500);
    const it = stage(path);
    breakPages(path, 100, 200);
    it.nowMs += 172_800_000;
    while (it.history.trim());
    expect(it.warnings).toHaveLength(1);
    expect(it.warnings[0]).toMatch(/\.aside-\d+\b.* \d+ /);
    it.history.event(event(it.nowMs, 'r1', 'boot'), null);
    it.history.flush();
    expect(it.history.status().trouble).toBe(null);
  });
});

/** As a card does that wears out. */
function breakPages(path: string, from: number, to: number): void {
  const bytes = readFileSync(path);
  bytes.fill(0xa5, from * 4096, to * 4096);
  writeFileSync(path, bytes);
}

/** Some events and marks of a monitor that has ended. */
function written(path: string, events: number, bytes = 400): void {
  const { history } = stage(path);
  for (let n = 0; n < events; n += 1)
    history.event(event(START_MS + n, 'r1', 'body', { filling: 'x'.repeat(bytes) }), null);
  history.event(event(START_MS, 'r2', 'leader', { leader: 'r2', epoch: 4 }), 'east');
  history.close();
}

describe('a file of another version, or one that was damaged', () => {
  it('gets the columns and tables that it lacks, and keeps its rows', () => {
    const path = newPath();
    written(path, 10);
    change(
      path,
      'ALTER TABLE marks DROP COLUMN text; ALTER TABLE events DROP COLUMN pad; DROP TABLE stays',
    );
    const it = stage(path);
    expect(it.warnings.map(portable)).toMatchInlineSnapshot(`
      [
        "added events.pad, stays, marks.text to <folder>/history.sqlite; earlier records do not have this data",
      ]
    `);
    expect(it.history.queries.timeline(ALL, null)).toMatchObject({
      stays: [],
      marks: [{ what: 'leader', from: 'r2', epoch: 4, text: '' }],
    });
    expect(it.history.queries.around(ALL, null).events).toHaveLength(11);
    it.history.close();
    expect(stage(path).warnings).toEqual([]);
  });

  it('may contain data that this version does not know', () => {
    const path = newPath();
    written(path, 10);
    change(
      path,
      "ALTER TABLE events ADD COLUMN mood TEXT NOT NULL DEFAULT 'fine'; CREATE TABLE moods (id)",
    );
    const it = stage(path);
    it.history.event(event(START_MS, 'r1', 'boot'), null);
    it.history.flush();
    expect(it.history.queries.around(ALL, null).events).toHaveLength(12);
    expect(it.warnings).toEqual([]);
  });

  it('is set aside if a later release wrote it, and its known rows are recovered', () => {
    const path = newPath();
    written(path, 10);
    change(path, 'ALTER TABLE events RENAME COLUMN event TO name; PRAGMA user_version = 99');
    const it = stage(path);
    expect(portable(it.warnings[0])).toMatchInlineSnapshot(
      `"<folder>/history.sqlite has format version 99, but this release supports 1; it was renamed to <folder>/history.sqlite.aside-1800000000000, and a new history was started with 12 recovered rows"`,
    );
    expect(it.history.queries.around(ALL, null).events).toHaveLength(11);
  });

  it('is reported at startup if a page is damaged, and the rest is recovered', () => {
    const path = newPath();
    written(path, 3000);
    breakPages(path, 200, 202);
    const it = stage(path);
    expect(portable(it.warnings[0]).replace(/ 29\d\d /, ' 29xx ')).toMatchInlineSnapshot(
      `"<folder>/history.sqlite is damaged; it was renamed to <folder>/history.sqlite.aside-1800000000000, and a new history was started with 29xx recovered rows"`,
    );
    const kept = [...it.history.queries.trace(ALL)].join('').trimEnd().split('\n');
    expect(kept.length).toBeGreaterThan(2950);
    expect(kept.length).toBeLessThan(3001);
    const { id } = it.history.event(event(START_MS, 'r1', 'boot'), null);
    expect(id).toBe(3002);
  });
});
