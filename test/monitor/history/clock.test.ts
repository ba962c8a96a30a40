/** A wrong wall clock must not delete, misdate or immortalize anything in the history. */

import { readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { describe, expect, it } from 'vitest';
import type { HistoryOptions } from '../../../monitor/history/history.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { anAlarm, event, START_MS, type Stage, settle, stage } from './stage.ts';

const folder = scratchFolder();
let files = 0;

const SECOND = 1000;
const HOUR = 3_600_000;
const DAY = 24 * HOUR;
const YEAR = 365 * DAY;
const IN_1970 = 60_000 - START_MS;
const EVER = { fromMs: 0, toMs: 2 * START_MS };

/** A monitor whose clock can be wrong, and which notes the true time of each charge. */
class Monitor {
  readonly path = join(folder, `clock-${++files}.sqlite`);
  readonly charged: number[] = [];
  private readonly options: Partial<HistoryOptions>;
  it: Stage;

  constructor(keepMs: number | null, aheadMs = 0) {
    this.options = { keepMs };
    this.it = stage(this.path, this.options, { aheadMs });
  }

  /** Runs for `ms`, with `count` charges of a second each. */
  run(ms: number, count = 4): void {
    const { it } = this;
    for (let n = 0; n < count; n += 1) {
      const entry = { pad: 'p1', fence: [1, this.charged.push(it.nowMs)] };
      it.hear(event(it.nowMs + it.aheadMs, 'r1', 'enter', entry));
      it.nowMs += SECOND;
      it.hear(event(it.nowMs + it.aheadMs, 'r1', 'exit', { ...entry, reason: 'done' }));
      it.nowMs += ms / count - SECOND;
      settle(it);
    }
  }

  setClock(aheadMs: number): void {
    this.it.aheadMs = aheadMs;
  }

  restart(downMs: number, aheadMs: number): void {
    this.it.history.close();
    this.it = stage(this.path, this.options, { nowMs: this.it.nowMs + downMs, aheadMs });
  }

  /** The start times that the queries return. */
  shown(): number[] {
    return this.it.history.queries.timeline(EVER, null).stays.map(({ fromMs }) => fromMs);
  }

  /** The times in the file, in the order of writing. */
  stored(table = 'stays'): number[] {
    this.it.history.close();
    const database = new DatabaseSync(this.path);
    const rows = database.prepare(`SELECT at_ms FROM ${table} ORDER BY id`).all();
    database.close();
    const { nowMs, aheadMs } = this.it;
    this.it = stage(this.path, this.options, { nowMs, aheadMs });
    return rows.map((row) => row.at_ms as number);
  }
}

const ERRORS = [
  ['a year ahead', YEAR],
  ['an hour ahead', HOUR],
  ['an hour behind', -HOUR],
  ['a year behind', -YEAR],
  ['in 1970', IN_1970],
] as const;

describe.each([
  ['default retention', null],
  ['--keep 7d', 7 * DAY],
])('with %s', (_, keepMs) => {
  describe.each(ERRORS)('a clock that is %s', (_, errorMs) => {
    it.each([20 * SECOND, 20 * HOUR])('for %i ms leaves every row at its true time', (forMs) => {
      const monitor = new Monitor(keepMs);
      monitor.run(40 * SECOND);
      monitor.setClock(errorMs);
      monitor.run(forMs);
      monitor.setClock(0);
      monitor.run(8 * SECOND);
      expect(monitor.shown()).toEqual(monitor.charged);
      monitor.run(2 * DAY);
      expect(monitor.stored('events')).toEqual(monitor.charged.flatMap((at) => [at, at + SECOND]));
    });

    it.each([
      ['a new history', 0],
      ['a short history', 40 * SECOND],
      ['a long history', 3 * DAY],
    ])('at the start, with %s, is corrected once it is set', (_, earlierMs) => {
      const monitor = new Monitor(keepMs, earlierMs === 0 ? errorMs : 0);
      if (earlierMs > 0) {
        monitor.run(earlierMs);
        monitor.restart(8 * HOUR, errorMs);
      }
      monitor.run(30 * SECOND, 3);
      monitor.setClock(0);
      monitor.run(60 * SECOND);
      expect(monitor.shown()).toEqual(monitor.charged);
    });

    it('until the monitor restarts is corrected afterwards', () => {
      const monitor = new Monitor(keepMs);
      monitor.run(2 * HOUR);
      monitor.setClock(errorMs);
      monitor.run(HOUR / 2);
      monitor.restart(60 * SECOND, 0);
      monitor.run(8 * SECOND);
      expect(monitor.shown()).toEqual(monitor.charged);
    });

    it('for a whole run misdates that run by no more than the downtime', () => {
      const monitor = new Monitor(keepMs);
      monitor.run(2 * HOUR);
      monitor.restart(60 * SECOND, errorMs);
      monitor.run(HOUR / 2);
      monitor.restart(60 * SECOND, 0);
      monitor.run(8 * SECOND);
      const errors = monitor.shown().map((atMs, index) => atMs - monitor.charged[index]!);
      expect(errors).toEqual([0, 0, 0, 0, ...Array(4).fill(-60 * SECOND), 0, 0, 0, 0]);
    });

    it('changes no duration of a charge or an alarm', () => {
      const { it } = new Monitor(keepMs);
      const entry = { pad: 'p1', fence: [1, 1] };
      it.hear(event(START_MS, 'r1', 'enter', { ...entry, until: 180_000 }));
      it.history.updateAlarms([anAlarm('a', START_MS)], START_MS);
      it.nowMs += 10 * SECOND;
      it.aheadMs = errorMs;
      it.history.flush();
      expect(it.history.queries.charges(EVER).pads.p1?.interrupted ?? 0).toBe(0);
      it.hear(event(it.nowMs + errorMs, 'r1', 'exit', { ...entry, reason: 'done' }));
      it.history.updateAlarms([], it.nowMs + errorMs);
      it.aheadMs = 0;
      it.history.flush();
      const { stays, alarms } = it.history.queries.timeline(EVER, null);
      expect(stays).toMatchObject([{ fromMs: START_MS, untilMs: it.nowMs }]);
      expect(alarms).toMatchObject([{ sinceMs: START_MS, untilMs: it.nowMs }]);
    });
  });

  it('a crash loop with the clock ahead deletes nothing', () => {
    const monitor = new Monitor(keepMs);
    monitor.run(HOUR);
    for (let crash = 0; crash < 105; crash += 1) {
      monitor.restart(SECOND, YEAR);
      monitor.run(2 * SECOND, 1);
    }
    expect(monitor.stored('events')).toHaveLength(2 * monitor.charged.length);
  });

  it('a board that stays in 1970 for days has its rows corrected', () => {
    const monitor = new Monitor(keepMs, IN_1970);
    monitor.run(3 * DAY);
    monitor.setClock(0);
    monitor.run(2 * DAY);
    expect(monitor.shown()).toEqual(monitor.charged);
  });
});

describe('after a long downtime', () => {
  it('--keep hides old rows immediately, and deletes them after a day', () => {
    const monitor = new Monitor(7 * DAY);
    monitor.run(HOUR);
    monitor.restart(30 * DAY, 0);
    monitor.run(HOUR);
    expect(monitor.shown()).toEqual(monitor.charged.slice(4));
    expect(monitor.it.history.status().sinceMs).toBe(monitor.charged[4]);
    expect(monitor.it.history.queries.around(EVER, null).events).toHaveLength(8);
    expect(monitor.stored()).toEqual(monitor.charged);
    monitor.run(DAY);
    expect(monitor.stored()).toEqual(monitor.charged.slice(4));
  });

  it('the default keeps charges at their times, and deletes old events', () => {
    const monitor = new Monitor(null);
    monitor.run(HOUR);
    monitor.restart(2 * YEAR, 0);
    monitor.run(2 * DAY);
    expect(monitor.shown()).toEqual(monitor.charged);
    expect(monitor.stored('events')[0]).toBe(monitor.charged[4]);
  });
});

it('a forward step after hours, as when a virtual machine is resumed, moves no rows', () => {
  const monitor = new Monitor(null);
  monitor.run(2 * HOUR);
  monitor.setClock(5 * HOUR);
  monitor.run(3 * HOUR);
  expect(monitor.shown()).toEqual(monitor.charged.map((at, n) => (n < 4 ? at : at + 5 * HOUR)));
});

it('rows that stay dated in the future expire like any others', () => {
  const monitor = new Monitor(7 * DAY, YEAR);
  monitor.run(2 * DAY, 400);
  monitor.setClock(0);
  monitor.run(6 * DAY);
  expect(monitor.stored()).toHaveLength(404);
  monitor.run(2 * DAY);
  expect(monitor.stored()).toEqual(monitor.charged.filter((at) => at >= START_MS + 3 * DAY));
});

it('rows dated in the future do not push newer rows out of a full history', () => {
  const it = stage(':memory:', { keepMs: null, maxBytes: 6 * 2 ** 20 }, { aheadMs: YEAR });
  const write = (name: string) => {
    for (let n = 0; n < 6000; n += 1) {
      it.nowMs += 30 * SECOND;
      it.history.event(event(it.nowMs + it.aheadMs, 'r1', name, { text: 'x'.repeat(400) }), null);
      if (n % 200 === 199) settle(it);
    }
  };
  write('early');
  it.aheadMs = 0;
  write('late');
  const { events } = it.history.queries.around(EVER, null);
  expect(new Set(events.map((one) => one.event))).toEqual(new Set(['late']));
  expect(events.length).toBeGreaterThan(2000);
});

it('a correction that a restart interrupts moves each row exactly once', () => {
  const monitor = new Monitor(null, YEAR);
  monitor.run(2000 * SECOND, 500);
  monitor.setClock(0);
  monitor.it.history.flush();
  monitor.restart(SECOND, 0);
  monitor.run(4 * SECOND, 1);
  expect(monitor.stored('events')).toEqual(monitor.charged.flatMap((at) => [at, at + SECOND]));
});

it("a robot's wrong clock has no effect", () => {
  const { it } = new Monitor(7 * DAY);
  for (const [robot, t] of [['r1', 0] as const, ['r2', START_MS + YEAR] as const])
    it.hear(event(START_MS, robot, 'enter', { pad: `pad-${robot}`, t, until: 9000 }));
  it.nowMs += 9000;
  for (const [robot, t] of [['r1', 0] as const, ['r2', START_MS + YEAR] as const])
    it.hear(event(it.nowMs, robot, 'exit', { pad: `pad-${robot}`, t }));
  it.nowMs += DAY;
  settle(it);
  const times = { fromMs: START_MS, untilMs: START_MS + 9000 };
  expect(it.history.queries.timeline(EVER, null).stays).toMatchObject([times, times]);
});

it('the copy of a damaged file is kept even if its name would sort first', () => {
  const path = join(folder, 'damaged');
  for (const aheadMs of [YEAR, YEAR + 1, YEAR + 2, IN_1970]) {
    writeFileSync(path, 'not a database '.repeat(1000));
    const { history, warnings } = stage(path, {}, { aheadMs });
    history.close();
    expect(readdirSync(folder)).toContain(/damaged\.aside-\d+/.exec(warnings[0]!)![0]);
  }
});
