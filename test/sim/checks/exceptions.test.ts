/** Each approach toward another robot that does not fail a run is counted under one name. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { nodeCrypto } from '../../../firmware/platform/crypto.ts';
import { parseScenario } from '../../../sim/file/read.ts';
import { run } from '../../../sim/run/run.ts';
import { EXCEPTION_NAMES } from '../../../sim/world/exceptions.ts';

const SITE = {
  robots: 2,
  speed: 1,
  timing: 'wifi',
  for: '6m',
  padSensors: false,
  padRelays: false,
};
const DOCKS = '10s, charge-robot: r1';
const IS_PUT = ['10s, switch-off: r1', '20s, carry: r1, pad: p1'];

function play(events: readonly string[], settings = {}) {
  const script = ['1s, set-batteries: all, to: 50', ...events, '2m, charge-robot: r2'];
  const text = script.map((event) => `\n  - { at: ${event} }`).join('');
  const lines = Object.entries({ ...SITE, ...settings, script: text }).map((line) =>
    line.join(': '),
  );
  const result = run(parseScenario(lines.join('\n'), 'floor.yaml'), { crypto: nodeCrypto });
  expect(result.failure).toBeNull();
  return result;
}

test.each([
  ['placed-or-released', IS_PUT, {}],
  ['false-statement', [DOCKS, '20s, switch-off: r1', '90s, release-pad: p1, moved: r1'], {}],
  ['false-place', ['5s, swap-pads: r1, pad: p1, with: p2', DOCKS], { pads: 2 }],
  [
    'record-lost',
    [DOCKS, '20s, switch-off: r1', '30s, crash: r2, for: 5s', '30s, lose-disk: p1, for: 5s'],
    {},
  ],
  ['no-dock-signal', [`${IS_PUT[0]}, for: 20s`, IS_PUT[1]!], { minimalPrograms: true }],
] as const)('S10 counts %s after %j', (name, events, settings) => {
  const { exceptions, outcomes } = play(events, settings);
  expect(outcomes.sentToOccupiedPad).toBeGreaterThan(0);
  expect(exceptions[name]).toBe(outcomes.sentToOccupiedPad);
});

test('a plain release needs no exception, because it sends no robot onto a silent one', () => {
  const { situations, outcomes } = play([DOCKS, '20s, switch-off: r1', '90s, release-pad: p1']);
  expect([outcomes.sentToOccupiedPad, Math.max(...Object.values(situations))]).toEqual([0, 0]);
});

test('S1 counts the lease of a running robot that is declared moved during an outage', () => {
  const { exceptions } = play([DOCKS, '1m, partition: [r1]', '90s, release-pad: p1, moved: r1']);
  expect(exceptions['released-lease']).toBe(1);
});

test('L5 counts a robot that stands on a pad without knowing that, once', () => {
  const events = [`${IS_PUT[0]}, for: 20s`, IS_PUT[1]!];
  expect(play(events, { minimalPrograms: true }).exceptions['blocks-unaware']).toBe(1);
});

test('S8 counts a robot that drives on while an erratic dock signal settles, once', () => {
  const flickers = [10, 12, 14].map((at) => `${at}s, flicker-dock: r1, for: 200ms`);
  const events = [...flickers, '20s, charge-robot: r2', '25s, put-on-pad: r1, pad: p1'];
  expect(play(events, { timing: 'lan' }).situations['erratic-signal']).toBe(1);
});

test('S2 counts an epoch that the only voter repeats from a backup, while the pad stays exclusive', () => {
  const restore = [
    '20s, back-up: r1',
    '21s, crash: r1, for: 1s',
    '40s, partition: [r1], for: 30s',
    '41s, restore: r1, for: 1s',
  ];
  const { exceptions, outcomes } = play([...restore, '1m, charge-robot: r1'], { visitors: 1 });
  expect(exceptions['only-voter-restored']).toBe(1);
  expect(outcomes).toMatchObject({ dockings: 1, sentToOccupiedPad: 0 });
});

test.each([
  ['disk-forgotten', 'a-witness-answers-after-a-restart'],
  ['already-charged', 'one-full-and-one-busy'],
  ['hidden-slowdown', 'a-voltage-hides-a-slowing-charger'],
  ['hidden-slowdown', 'a-slowing-charger-before-a-job'],
  ['drives-unaware', 'disabled-robot-leaves-unaware'],
  ['charges-without-lease', 'charges-beyond-its-lease'],
  ['left-charged', 'leaves-charged-at-a-heal'],
  ['charges-off-pad', 'a-program-remembers-docked'],
  ['awaits-the-hub', 'unsure-occupant-without-the-hub'],
  ['jammed-on-its-way', 'jammed-before-the-lane'],
] as const)('%s is counted in the regression %s', (name, script) => {
  const file = new URL(`../regressions/${script}.yaml`, import.meta.url);
  const result = run(parseScenario(readFileSync(file, 'utf8'), script), { crypto: nodeCrypto });
  expect(result.exceptions[name]).toBeGreaterThan(0);
});

test('the manual lists exactly the exceptions that the simulator counts', () => {
  const page = readFileSync(new URL('../../../docs/inside/simulator.md', import.meta.url), 'utf8');
  const listed = [...page.matchAll(/^\| `([a-z-]+)` \| [SL]\d+ \|/gm)].map(([, name]) => name);
  expect(listed).toEqual(EXCEPTION_NAMES);
});

const IS_REMOVED = [DOCKS, '50s, switch-off: r1', '1m, carry: r1'];

test.each([
  ['a robot reboots on the pad', 0, [DOCKS, '50s, crash: r1, for: 30s'], {}],
  ['a dead robot is removed', 1, IS_REMOVED, {}],
  ['several robots ask for one release', 1, IS_REMOVED, { robots: 5, guard: 'robots' }],
  ['a sensor detects the removal', 1, IS_REMOVED, { padSensors: true }],
  [
    'a robot is on the sensor unaware',
    1,
    [`${IS_PUT[0]}, for: 20s`, IS_PUT[1]!],
    { minimalPrograms: true, padSensors: true },
  ],
] as const)(
  'if %s, the count of times that a person is needed is %d',
  (_, count, events, settings) => {
    expect(play(events, settings).outcomes.personNeeded).toBe(count);
  },
);
