/** Maintenance in the logbook, from the members' states and events. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { scratchFolder } from '../../support/scratch.ts';
import { askLogbook } from './ask-logbook.ts';
import { MonitorStage, START_MS } from './stage.ts';

const FIRST = { version: '0.5.0', deployment: 1, installedAtMs: 1, program: 'a', settings: 'a' };
const SECOND = { ...FIRST, deployment: 2, installedAtMs: 2 };
const NEW_CARD = 'returned with a new SD card or state directory';
const scratch = scratchFolder();

/** Oldest first, without alarms. */
function logged(stage: MonitorStage, member: string): string[] {
  const { entries } = askLogbook(stage, { member, lengthMs: 1e6 })!;
  return entries.flatMap(({ kind, text }) => (kind === 'alarm' ? [] : text)).reverse();
}

test.each([
  ['updated: Roost 0.5.0', undefined, FIRST],
  [
    'updated: Roost 0.6.0 (was 0.5.0), new program',
    FIRST,
    { ...SECOND, version: '0.6.0', program: 'b' },
  ],
  ['updated: new settings', FIRST, { ...FIRST, settings: 'b' }],
  ['updated', SECOND, { ...FIRST, installedAtMs: 3 }],
  [
    'rolled back: previous program; no reply',
    SECOND,
    { ...FIRST, program: 'b', rolledBack: 'no reply' },
  ],
  ['rolled back: it crashed', FIRST, { ...FIRST, rolledBack: 'it crashed' }],
  [
    'rolled back: previous settings; by hand',
    FIRST,
    { ...SECOND, settings: 'b', rolledBack: 'by hand' },
  ],
])('a change of software is logged once as "%s"', (text, before, after) => {
  const stage = new MonitorStage();
  for (const software of [before, before, after, after]) stage.state('r1', { software });
  stage.hear('robots/r1/state', { v: 1, id: 'r1', software: before }, true);
  expect(logged(stage, 'r1')).toEqual([text]);
});

test('an update is logged once, even if the monitor restarts before and after it', async () => {
  const path = join(scratch, 'history.sqlite');
  const counts: number[] = [];
  for (const software of [FIRST, SECOND, SECOND]) {
    const stage = new MonitorStage({}, START_MS, path);
    stage.state('r1', { software });
    counts.push(logged(stage, 'r1').length);
    await stage.monitor.close();
  }
  expect(counts).toEqual([0, 1, 1]);
});

test('a membership change is logged once, and not when a member catches up with an old one', () => {
  const stage = new MonitorStage();
  stage.state('r1', { standing: 'member', roster: { version: 1, retired: ['p2'] } });
  stage.state('r2', { standing: 'outsider' });
  stage.event('r2', 'roster', { version: 1, change: 'remove', who: 'p2' });
  const changes = ['add r3', 'rank r3', 'remove r3', 'replace r2', 'replace p2', 'replace r1'];
  for (const from of ['r1', 'r2'])
    for (const [at, [change, who]] of changes.map((one) => one.split(' ')).entries())
      stage.event(from, 'roster', { version: at + 2, change, who });
  expect(['r1', 'r2', 'r3', 'p2'].map((id) => logged(stage, id))).toEqual([
    [],
    [NEW_CARD],
    ['added to the swarm', 'removed from the swarm'],
    ['added to the swarm'],
  ]);
});

test.each([
  ['fewer starts', { boot: 1, t: 2 }, [NEW_CARD]],
  ['an uncounted start', { boot: 2, t: 2 }, [NEW_CARD]],
  ['a restart', { boot: 3, t: 2 }, []],
  ['a delayed state', { boot: 1, t: 0 }, []],
])('a controller with %s (%j) logs %j', (_, state, texts) => {
  const stage = new MonitorStage();
  stage.hear('pads/p1/state', { v: 1, id: 'p1', boot: 2, t: 1, mono: 900 });
  stage.hear('pads/p1/state', { v: 1, id: 'p1', mono: 5, ...state });
  expect(logged(stage, 'p1')).toEqual(texts);
});

test('a state from just before a change does not make that change new again', () => {
  const stage = new MonitorStage();
  for (const from of ['r1', 'r2']) {
    stage.state(from, { boot: 1 });
    stage.event(from, 'roster', { version: 1, change: 'remove', who: 'r1' });
    stage.state(from, { boot: 1 });
  }
  expect(logged(stage, 'r1')).toEqual(['removed from the swarm']);
});

test('two boards with one ID cannot fill the history', () => {
  const stage = new MonitorStage();
  for (let count = 0; count < 200; count += 1)
    stage.state('r1', { software: count % 2 ? FIRST : SECOND });
  expect(logged(stage, 'r1').length).toBeLessThanOrEqual(30);
});

test('the old retained state of a discarded robot hides no change', () => {
  const stage = new MonitorStage();
  const zone = 'main';
  stage.hear('robots/r9/state', { v: 1, id: 'r9', zone, t: 1, roster: { version: 5 } }, true);
  stage.state('r1', { zone });
  stage.event('r1', 'roster', { version: 1, change: 'add', who: 'r2' });
  expect(logged(stage, 'r2')).toEqual(['added to the swarm']);
});
