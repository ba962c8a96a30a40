import { expect, it } from 'vitest';
import { openVirtualBody, runVirtualBody } from '../../hardware/virtual.ts';
import type { BodyReport } from '../../src/roles/body.ts';
import { VirtualBody } from '../../src/roles/index.ts';
import { FakeClock } from '../support/clock.ts';

const BODY_OPTIONS = { speed: 1, batteryPercent: 60, requestBelow: 35, chargeTo: 90 };

it('reports an approach that is canceled at once', async () => {
  const time = new FakeClock();
  const heard: BodyReport[] = [];
  const body = openVirtualBody(BODY_OPTIONS, time, time.makeTimer, (report) => heard.push(report));
  await time.pass(0);
  body.command({ do: 'approach', pad: 0 });
  body.command({ do: 'leave' });
  expect(heard).toEqual([]);
  await time.pass(0);
  expect(heard.map(({ place }) => place)).toEqual(['approaching', 'away']);
  await body.close();
});

it.each([
  ['on its way', 'away', 25_000, null],
  ['in the corridor after a charge', 'away', 40_000, 2000],
  ['on the contacts', 'docked', 40_000, null],
  ['still on the contacts after leave', 'docked', 40_000, 100],
] as const)('a robot that is declared moved %s is %s', async (_, place, approachMs, leaveMs) => {
  const time = FakeClock.withoutIo();
  const options = { ...BODY_OPTIONS, corridors: true };
  const body = openVirtualBody(options, time, time.makeTimer, () => {});
  body.command({ do: 'approach', pad: 0 });
  await time.pass(approachMs);
  if (leaveMs !== null) body.command({ do: 'leave' });
  await time.pass(leaveMs ?? 0);
  body.command({ do: 'stop', moved: true });
  await time.pass(0);
  expect(body.report().place).toBe(place);
  await time.pass(60_000);
  expect(body.report().place).toBe(place);
});

it.each([1, 600, 100_000])(
  'a stall finishes a move, but hardly changes the battery, at speed %i',
  async (speed) => {
    const minuteMs = 60_000 / speed;
    const time = FakeClock.withoutIo();
    const body = openVirtualBody({ ...BODY_OPTIONS, speed }, time, time.makeTimer, () => {});
    await time.freeze(600 * minuteMs);
    expect(body.report().batteryPercent).toBe(59);
    body.command({ do: 'approach', pad: 0 });
    await time.freeze(600 * minuteMs);
    expect(body.report()).toMatchObject({ place: 'docked', batteryPercent: 60 });
    // The charge continues at 55 points in 30 minutes.
    await time.pass(15 * minuteMs);
    expect(body.report().batteryPercent).toBe(87);
  },
);

it.each([
  ['the battery runs empty', null, { place: 'away', batteryPercent: 0 }],
  ['the robot docks and fills up', 'approach', { place: 'docked', batteryPercent: 100 }],
] as const)('reports that %s between two readings of its clock', (_, order, expected) => {
  const STALL_MS = 24 * 3_600_000;
  let nowMs = 0;
  let stallMs = 0;
  let dueMs: number | null = null;
  let fire = () => {};
  const clock = {
    nowMs() {
      // The stall begins right after a reading of the clock.
      const readMs = nowMs;
      [nowMs, stallMs] = [nowMs + stallMs, 0];
      return readMs;
    },
  };
  const makeTimer = (onDue: () => void) => {
    fire = onDue;
    return {
      set(atMs: number | null) {
        dueMs = atMs;
      },
    };
  };
  const body = runVirtualBody(new VirtualBody(BODY_OPTIONS, 0), 0, clock, makeTimer, () => {});
  if (order) body.command({ do: order, pad: 0 });
  stallMs = STALL_MS;
  while (dueMs !== null && dueMs <= nowMs) fire();
  expect(body.report()).toMatchObject(expected);
});
