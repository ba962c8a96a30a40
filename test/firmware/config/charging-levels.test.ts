/** Top-ups, the schedule, and a robot's own levels and pads: how they resolve, errors and warnings. */

import { writeFileSync } from 'node:fs';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compileSwarm } from '../../../firmware/config/compile.ts';
import { compiledPath, readCompiled } from '../../../firmware/config/compiled.ts';
import { ConfigError } from '../../../firmware/settings/config-error.ts';
import { robotCharging } from '../../../firmware/settings/defaults.ts';
import { SEED } from '../../support/seed.ts';
import { complaints, type Lines } from './complaint.ts';

const { aboutSet, errorOf, load: loadLines, folder, file } = complaints();
const TWO_PADS = 'pads: [{ id: p1, board: virtual }, { id: p2, board: virtual }]';
const NIGHT = 'from: 22:00, to: 4:00';

const load = (lines: Lines, set: string[] = []) => loadLines({ pads: TWO_PADS, ...lines }, set);

const MIXED = {
  robots: `robots:
  - { ids: r1..2, board: { program: [./drive] }, pads: [p2], charging: { chargeTo: 80, topUpBelow: 0 } }
  - { id: r3, board: { program: [./drive] } }
  - { id: r4, board: { program: [./drive] }, added: true, pads: [p3, p1, p1] }`,
  pads: `pads:
  - { id: p1, board: { program: [./drive] }, through: [way] }
  - { id: p2, board: { program: [./drive] } }
  - { id: p3, board: { program: [./drive] }, addedAfter: r4 }`,
  corridors: 'corridors: [{ id: way }]',
  charging: `charging: { topUpBelow: 60, timeZone: Asia/Tokyo, schedule: [{ ${NIGHT}, chargeTo: 100, park: true }] }`,
};
const SHARED = { requestBelow: 35, topUpBelow: 60, chargeTo: 90, criticalBelow: 10 };

test("each robot gets the swarm's levels with its own, and its pads by roster index", () => {
  const config = load(MIXED, ['robots.r2.charging.requestBelow=45']);
  expect(['r1', 'r2', 'r3', 'r4'].map((id) => robotCharging(config, id))).toStrictEqual([
    { ...SHARED, chargeTo: 80, topUpBelow: 0, pads: [1] },
    { ...SHARED, chargeTo: 80, topUpBelow: 0, requestBelow: 45, pads: [1] },
    SHARED,
    // The corridor has index 2.
    { ...SHARED, pads: [0, 3] },
  ]);
  expect(config.warnings).toBeUndefined();
});

test('a compiled configuration keeps all charging settings', () => {
  const { charging } = load(MIXED);
  writeFileSync(compiledPath(file), compileSwarm({ path: file, at: file, set: [], release: '1' }));
  expect(charging.schedule).toEqual([{ from: '22:00', to: '4:00', chargeTo: 100, park: true }]);
  expect(readCompiled(file, { release: '1', set: [] }, {})).toHaveProperty('charging', charging);
});

test('the charging settings do not change the roster', () => {
  const set = ['robots.r1.pads=[p1]', 'robots.r3.charging.chargeTo=70', 'charging={}'];
  expect(load(MIXED, set).roster).toStrictEqual(load(MIXED).roster);
});

test('pads are those of the zone, and a zone has its own schedule', () => {
  const lines = {
    zone: `zones: { east: {}, west: { charging: { schedule: [{ ${NIGHT}, topUpBelow: 80 }] } } }`,
    robots:
      'robots: [{ id: "%zone-r1", board: { program: [./drive] }, pads: ["%zone-p2"] }, { id: "%zone-r2", board: { program: [./drive] } }]',
    pads: 'pads: [{ ids: "%zone-p1..2", board: virtual }]',
  };
  expect(load(lines, ['zone=east']).charging.schedule).toBeUndefined();
  const west = load(lines, ['zone=west']);
  expect(west.charging.schedule).toHaveLength(1);
  expect(robotCharging(west, 'west-r1').pads).toEqual([1]);
});

test("identical robots use the swarm's levels", () => {
  const config = load({ robots: 'robots: 3', charging: MIXED.charging });
  expect(robotCharging(config, 'robot-2')).toMatchObject(SHARED);
});

test.each([
  `[{ from: 04:00, to: "24:00", days: [sat, sun], requestBelow: 50 }]`,
  `[{ from: 0:00, to: 24:00, topUpBelow: 100, chargeTo: 100 }]`,
  `[{ ${NIGHT}, chargeTo: 50 }, { from: 3:00, to: 6:00, chargeTo: 100 }]`,
  '[]',
])('the schedule %s is valid', (schedule) => {
  const set = [`charging.schedule=${schedule}`, 'charging.topUpBelow=60'];
  expect(load({}, set).warnings).toBeUndefined();
});

const window = (fields: string): string => `charging.schedule=[{ ${fields} }]`;

test.each([
  ['charging.topUpBelow=95'],
  ['robots.r1.charging.chargeTo=30'],
  ['robots.r1.charging.requestBelow=8'],
  ['robots.r1.charging={ topUpBelow: 85, chargeTo: 80 }'],
  ['robots.r1.charging.chargeTo=0.8'],
  ['robots.r1.charging.policy=fifo'],
  ['robots.r1.charging.chargeTo=60', window(`${NIGHT}, requestBelow: 70`)],
  ['robots.r1.pads=[]'],
  ['robots.r1.pads=p1'],
  ['robots.r1.pads=[p2]'],
  ['robots.r1.pads=[way]', 'corridors=[{ id: way }]', 'pads.p1.through=[way]'],
  ['robots={ count: 3, board: virtual, pads: [p1] }'],
  [window(NIGHT)],
  [window(`${NIGHT}, chargeTo: 30`)],
  [window(`${NIGHT}, topUpBelow: 95`)],
  [window(`${NIGHT}, chargeTo: 0.95`)],
  [window(`${NIGHT}, criticalBelow: 5`)],
  [window(`${NIGHT}, requestBelow: 70 }, { from: 3:00, to: 5:00, chargeTo: 60`)],
  [window('from: 4:00, to: 04:00, chargeTo: 100')],
  [window('from: 24:00, to: 4:00, chargeTo: 100')],
  [window('from: 4, to: 25:00, chargeTo: 100')],
  [window(`${NIGHT}, days: [], chargeTo: 100`)],
  [window(`${NIGHT}, days: weekdays, chargeTo: 100`)],
  [`charging.schedule={ ${NIGHT}, chargeTo: 100 }`],
])('%s is an error', (...set) => {
  expect(aboutSet(...set)).toMatchSnapshot();
});

test.each([
  ['6pm', '"18:00"'],
  ['12 AM', '"00:00"'],
  ['6:30 p.m.', '"18:30"'],
  ['"18.30"', '"18:30"'],
  ['18h', '"18:00"'],
  ['04:00:00', '"04:00"'],
  ['noon', '"12:00"'],
  ['24:30', 'from "00:00" to "24:00"'],
])('the error about the time %s suggests %s', (time, hint) => {
  expect(aboutSet(window(`from: ${time}, to: 1:00, chargeTo: 100`))).toContain(hint);
});

test.each([
  ['Monday', /use mon$/],
  ['tues', /use tue$/],
  ['fri-mon', /use fri, sat, sun, mon$/],
  ['weekends', /use sat, sun$/],
  ['holidays', 'use one of: mon,'],
])('the error about the day %s suggests %s', (day, hint) => {
  expect(aboutSet(window(`${NIGHT}, days: [${day}], chargeTo: 100`))).toMatch(hint);
});

test('a mistake in a range or in the shared levels is reported once, at its line', () => {
  const robots = 'robots:\n  - { ids: r1..9, board: virtual, charging: { requestBelow: 95 } }';
  expect(errorOf({ robots })).toMatchSnapshot();
  const charging = `charging: { criticalBelow: 96, schedule: [{ ${NIGHT}, chargeTo: 99 }] }`;
  expect(errorOf({ robots, charging })).toMatchSnapshot();
});

test.each([
  ['charging.topUpBelow=30'],
  ['robots.r1.charging={ requestBelow: 50, topUpBelow: 45 }'],
  ['robots.r1.pads=[p1]', 'robots.r2.pads=[p1]'],
  [window(`${NIGHT}, requestBelow: 5`)],
  [window(`from: 1:00, to: 2:00, chargeTo: 100 }, { ${NIGHT}, chargeTo: 95`)],
])('%s gets a warning', (...set) => {
  const { warnings } = load({}, set);
  expect(warnings).toHaveLength(1);
  expect(warnings![0]!.replace(`${folder}/`, '')).toMatchSnapshot();
});

test('any value is accepted or refused with a ConfigError', async () => {
  const time = fc.constantFrom('0:00', '4:00', '23:59', '24:00', '6pm', 4, null);
  const level = fc.oneof(fc.integer({ min: -1, max: 101 }), fc.constantFrom(0.5, '60', null));
  const levels = { requestBelow: level, topUpBelow: level, chargeTo: level };
  const days = fc.array(fc.oneof(fc.constantFrom('mon', 'sun'), fc.string()), { maxLength: 2 });
  const entry = fc.record(
    { from: time, to: time, days, ...levels },
    { requiredKeys: ['from', 'to'] },
  );
  const orAny = (usual: fc.Arbitrary<unknown>) =>
    fc.oneof({ arbitrary: usual, weight: 4 }, fc.jsonValue({ maxDepth: 2 }));
  const settings = fc.record(
    {
      'charging.schedule': orAny(fc.array(entry, { maxLength: 3 })),
      'charging.timeZone': orAny(fc.constant('UTC')),
      'robots.r1.charging': orAny(fc.record(levels, { requiredKeys: [] })),
      'robots.r1.pads': orAny(fc.subarray(['p1', 'p2', 'r2'])),
    },
    { requiredKeys: [] },
  );
  const property = fc.property(settings, (values) => {
    const set = Object.entries(values).map(([path, value]) => `${path}=${JSON.stringify(value)}`);
    try {
      const { criticalBelow, requestBelow, chargeTo } = robotCharging(load({}, set), 'r1');
      expect(criticalBelow < requestBelow && requestBelow < chargeTo).toBe(true);
    } catch (error) {
      if (!(error instanceof ConfigError)) throw error;
    }
  });
  await fc.assert(property, { seed: SEED, numRuns: 200 });
});

test('emptyAt can differ per robot, and must be below requestBelow', () => {
  const config = load({}, ['charging.emptyAt=5', 'robots.r2.charging.emptyAt=12']);
  expect(['r1', 'r2'].map((id) => robotCharging(config, id).emptyAt)).toEqual([5, 12]);
  expect(aboutSet('charging.emptyAt=35')).toMatchInlineSnapshot(
    `"--set charging.emptyAt=35: emptyAt (35) must be less than requestBelow (35); raise requestBelow, or a robot would switch itself off before it requests a pad"`,
  );
});

test.each([
  ['chargeTo: 100', 0],
  ['park: false, days: [fri]', 0],
  ['park: false', 1],
])('a parking window followed by one with %s has %i warnings', (later, count) => {
  const { warnings = [] } = load({}, [
    `charging.schedule=[{ ${NIGHT}, park: true }, { ${NIGHT}, ${later} }]`,
  ]);
  expect(warnings).toHaveLength(count);
});
