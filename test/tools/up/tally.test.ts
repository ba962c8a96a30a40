// What `roost up` and `roost demo` count from the events of members.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadZones } from '../../../firmware/config/load.ts';
import { SwarmFold } from '../../../monitor/view/fold.ts';
import type { EventName } from '../../../src/runtime/trace.ts';
import { Tally } from '../../../tools/up/tally.ts';
import { OPTIONS } from '../../monitor/view/stage.ts';
import { scratchFolder } from '../../support/scratch.ts';

const folder = scratchFolder();

function tallyOf(lines = {}, started = ['r1', 'r2']) {
  const settings = {
    ...{ swarm: 'orchard', zone: 'main', key: '{ env: K }' },
    radio: '{ mqtt: "mqtt://localhost" }',
    robots: '[{ id: r1, board: virtual }, { id: r2, board: virtual }]',
    pads: '[{ id: p1, board: virtual }, { id: p2, board: virtual }]',
    ...lines,
  };
  const text = Object.entries(settings).map(([key, value]) => `${key}: ${value}\n`);
  const file = join(folder, 'swarm.yaml');
  writeFileSync(file, text.join(''));
  const zones = loadZones(file, { env: {} });
  const tally = new Tally(zones, started);
  const expected = zones[0]!.roster.pads.map(
    ({ id, corridor }) => ({ kind: 'pads', id, zone: 'main', corridor }) as const,
  );
  const fold = new SwarmFold({ ...OPTIONS, startedAtMs: 0, expected });
  const emit = (name: EventName, from: string, pad: string, mono: number, until = mono + 2000) => {
    const event = { v: 1, t: 0, boot: 1, seq: 1, event: name, from, pad, mono, until } as const;
    const measurement = fold.take({ what: 'event', kind: 'robots', id: from, event }, mono);
    if (measurement?.of === 'wait') tally.admission(measurement);
    tally.event(event);
  };
  return { tally, tell: emit, summary: () => tally.summary(10) };
}

test('neither stays on different pads nor reordered events count as an overlap', () => {
  const { tell: emit, summary } = tallyOf();
  emit('request', 'r1', 'p1', 500);
  emit('enter', 'r1', 'p1', 1000);
  emit('enter', 'r2', 'p2', 1100);
  emit('exit', 'r2', 'p2', 1500);
  emit('enter', 'r2', 'p1', 1600);
  emit('exit', 'r1', 'p1', 1550);
  expect(summary()).toMatchObject({
    ...{ entries: 3, entriesByRobot: { r1: 1, r2: 2 }, waitP50Ms: 500, overlaps: 0 },
  });
});

test('two robots on one pad count as an overlap, even long ago', () => {
  const { tell: emit, summary } = tallyOf();
  emit('enter', 'r1', 'p1', 1000);
  emit('renew', 'r1', 'p1', 2500, 4500);
  emit('enter', 'r2', 'p1', 4000);
  expect(summary().overlaps).toBe(1);
  emit('exit', 'r2', 'p1', 5000);
  for (let stay = 0; stay < 50; stay += 1) {
    emit('enter', 'r1', 'p1', 10_000 + stay * 100);
    emit('exit', 'r1', 'p1', 10_050 + stay * 100);
  }
  expect(summary().overlaps).toBe(1);
});

test('overlaps are not judged for remote robots or behind a gateway', () => {
  const here = tallyOf({}, ['r1']);
  const radio = '{ serial: { driver: transparent, path: ./%id } }';
  const far = tallyOf({ radio, telemetry: '{ mqtt: "mqtt://localhost" }' });
  for (const { tell: emit } of [here, far]) {
    emit('enter', 'r1', 'p1', 1000);
    emit('enter', 'r2', 'p1', 1100);
  }
  expect(here.summary()).toMatchObject({ overlaps: 0, entriesByRobot: { r1: 1 } });
  expect(far.summary()).toMatchObject({ overlaps: null, entries: 2 });
});

test('a stay in a corridor is not a charge', () => {
  const { tell: emit, summary } = tallyOf({
    pads: '[{ id: p1, board: virtual, through: [way] }]',
    corridors: '[{ id: way }]',
    timing: '{ leaseMs: 30000 }',
  });
  emit('enter', 'r1', 'way', 1000);
  emit('enter', 'r2', 'way', 1100);
  expect(summary()).toMatchObject({ entries: 0, overlaps: 1 });
});

test.each([
  ['has restarted', { boot: 2, seq: 1 }, 0],
  ['has lost events', { boot: 1, seq: 3 }, 0],
  ['has neither restarted nor lost events', { boot: 1, seq: 2 }, 1],
])('a docked robot without an exit that %s', (_what, stamp, overlaps) => {
  const { tally, tell: emit, summary } = tallyOf();
  emit('enter', 'r1', 'p1', 1000);
  emit('renew', 'r1', 'p1', 2000, 182_000);
  emit('enter', 'r2', 'p1', 9000);
  tally.event({ v: 1, t: 0, mono: 9500, from: 'r1', event: 'leader', ...stamp });
  expect(summary().overlaps).toBe(overlaps);
});

test("a controller's token counts as minted", () => {
  const { tell: emit, summary } = tallyOf();
  for (const from of ['p1', 'r1', 'stranger']) emit('mint', from, 'p1', 1000);
  expect(summary().tokens).toBe(2);
});

test('an admission without a measured wait counts only as a charge', () => {
  const { tally, summary } = tallyOf();
  tally.admission({ robot: 'r1', isCorridor: false, lengthMs: null });
  expect(summary()).toMatchObject({ entries: 1, waitMaxMs: null });
});
