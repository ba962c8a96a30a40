/** `charging.approachMs` and `charging.settleMs`: their defaults, errors and warnings. */

import { expect, test } from 'vitest';
import { compileSwarm } from '../../../firmware/config/compile.ts';
import { robotCharging } from '../../../firmware/settings/defaults.ts';
import type { SwarmConfig } from '../../../firmware/settings/swarm-config.ts';
import { complaints } from './complaint.ts';

const { aboutSet, load: loadLines, file } = complaints();
const FAST = '{ virtual: { speed: 600 } }';

function load(boards: readonly string[], ...set: string[]): SwarmConfig {
  const robots = boards.map((board, index) => `{ id: r${index + 1}, board: ${board} }`);
  return loadLines({ robots: `robots: [${robots.join(', ')}]` }, set);
}

test.each<[string, string[], (number | undefined)[]]>([
  ['follows the speed of each virtual robot', [], [5, 3000, undefined]],
  ['is not scaled when it is set', ['charging.settleMs=900'], [900, 900, 900]],
  ['may be zero', ['charging.settleMs=0'], [0, 0, 0]],
])('the settling time %s', (_what, set, expected) => {
  const config = load([FAST, 'virtual', '{ program: [./drive] }'], ...set);
  expect(['r1', 'r2', 'r3'].map((id) => robotCharging(config, id).settleMs)).toEqual(expected);
});

test('a compiled configuration has neither setting unless it is set', () => {
  load([FAST]);
  const compiled = compileSwarm({ path: file, at: file, set: [], release: '1.2.3' });
  expect(JSON.parse(compiled).config.charging).toStrictEqual({
    requestBelow: 35,
    chargeTo: 90,
    criticalBelow: 10,
  });
});

test.each([
  'approachMs=0',
  'approachMs=2min',
  'approachMs=1e10',
  'approachMs=.inf',
  'settleMs=-1',
  'settleMs=600001',
  'setleMs=100',
])('charging.%s is an error', (setting) => {
  expect(aboutSet(`charging.${setting}`)).toMatchSnapshot();
});

test('a time that looks like seconds gets a warning', () => {
  const { warnings } = load(
    [FAST, '{ program: [./drive] }'],
    'charging.approachMs=120',
    'charging.settleMs=0.5',
  );
  expect(warnings).toMatchInlineSnapshot(`
    [
      "--set charging.approachMs=120: approachMs is 120 milliseconds, which is too short for a real robot; for 120 seconds, use approachMs: 120000",
      "--set charging.settleMs=0.5: settleMs is 0.5 milliseconds, which is too short for a real robot; for 0.5 seconds, use settleMs: 500",
    ]
  `);
});

test.each([
  ['fast virtual robots', FAST, '{ approachMs: 120, settleMs: 0.5 }'],
  ['plausible times', '{ program: [./drive] }', '{ approachMs: 1000, settleMs: 100 }'],
  ['a settling time of zero', '{ program: [./drive] }', '{ settleMs: 0 }'],
])('there is no warning for %s', (_what, board, charging) => {
  expect(load([board], `charging=${charging}`).warnings).toBeUndefined();
});
