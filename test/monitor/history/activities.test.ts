/** The data of the timeline's lanes. */
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { expect, test } from 'vitest';
import { activities } from '../../../monitor/history/activities.ts';
import { Statements } from '../../../monitor/history/rows.ts';
import { addMissing } from '../../../monitor/history/schema.ts';
import type { RobotView } from '../../../monitor/view/view.ts';
import { robot } from '../../support/fake-swarm.ts';
import { scratchFolder } from '../../support/scratch.ts';
import { START_MS, type Stage, stage } from './stage.ts';

const scratch = scratchFolder();

/** Each state lasts one second. */
function play(it: Stage, ...states: Partial<RobotView>[]): void {
  for (const state of states) {
    const robots = { r1: robot('r1', { heardAtMs: it.nowMs, ...state }) };
    const view = { ...it.fold.view(), robots };
    const fold = {
      view: () => view,
      allAlarms: () => [],
      records: () => it.fold.records(it.nowMs),
    };
    it.history.record(fold, { ...view, atMs: it.nowMs }, true);
    it.nowMs += 1000;
  }
  it.history.flush();
}

function lane({ history, nowMs }: Stage, fromMs = START_MS): string[] {
  const seconds = (atMs: number | null) => (atMs === null ? 'now' : (atMs - START_MS) / 1000);
  const { r1 } = history.queries.activities({ fromMs, toMs: nowMs }, ['r1']).robots;
  return r1!.map((one) => `${one.activity} ${seconds(one.fromMs)}-${seconds(one.untilMs)}`);
}

test('a robot that works in a queue is not waiting, and stale data leaves a gap', () => {
  const it = stage(':memory:');
  play(it, {}, { phase: 'waiting', working: true }, { phase: 'waiting' });
  play(it, { phase: 'charging', charging: true }, { stale: true }, { online: false });
  expect(lane(it)).toEqual(['working 0-2', 'waiting 2-3', 'charging 3-4', 'offline 5-now']);
  expect(lane(it, START_MS + 3500)).toEqual(['charging 3-4', 'offline 5-now']);
});

test('an activity does not extend over the time in which the monitor was stopped', () => {
  const path = join(scratch, 'history.sqlite');
  const before = stage(path);
  play(before, {});
  before.history.close();
  const after = stage(path, {}, { nowMs: START_MS + 60_000 });
  play(after, {});
  expect(lane(after, START_MS - 1)).toEqual([
    expect.stringMatching(/^working 0-[01]$/),
    'working 60-now',
  ]);
  after.history.close();
});

test('an outage of the broker leaves a gap', () => {
  const it = stage(':memory:');
  play(it, {});
  it.history.record(it.fold, null, false);
  it.nowMs += 1000;
  play(it, {});
  expect(lane(it)).toEqual(['working 0-1', 'working 2-now']);
});

test('charges fill the time before the first activity, also one that began before the range', () => {
  using database = new DatabaseSync(':memory:');
  addMissing(database);
  database.exec(`
    INSERT INTO stays (robot, at_ms, until_ms, reason) VALUES
      ('r1', 1, 5, 'done'), ('r1', 10, 30, 'done'), ('r1', 15, 16, 'called-off'), ('r1', 40, 50, NULL), ('r1', 70, 80, 'done');
    INSERT INTO activities (member, at_ms, until_ms, activity) VALUES ('r1', 60, 70, 'working')`);
  const span = { fromMs: 20, toMs: 100 };
  const { robots } = activities(new Statements(database), span, ['r1'], () => null);
  expect(robots.r1!.map(({ activity, fromMs }) => [activity, fromMs])).toEqual([
    ['charging', 10],
    ['charging', 40],
    ['working', 60],
  ]);
});
