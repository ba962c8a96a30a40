// What is believed of a robot when its program dies, freezes, or speaks past an order.

import { describe, expect, test } from 'vitest';
import type { RobotFields } from '../../../hardware/program/messages.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import type { BodyReport } from '../../../src/roles/body.ts';
import { FakeClock } from '../../support/clock.ts';

function robot(
  options: { wasAtPad?: boolean; saved?: number; leaveMs?: number; saveMs?: number } = {},
) {
  const byte = options.wasAtPad === undefined ? options.saved : Number(options.wasAtPad);
  const time = new FakeClock();
  const orders: string[] = [];
  const saved: number[] = [];
  const reports: BodyReport[] = [];
  const spots: unknown[] = [];
  const save = async ([byte]: Uint8Array) => {
    const { saveMs } = options;
    if (saveMs) await new Promise<void>((done) => time.makeTimer(done).set(time.nowMs() + saveMs));
    saved.push(byte!);
  };
  const body = new OwnRobot(
    {
      ...{ clock: time, makeTimer: time.makeTimer, pads: ['p1', 'p2'] },
      ...{ leaveMs: options.leaveMs ?? null, maxLeaveMs: 5000 },
      onReport: (report) => reports.push(report),
      onSpot: (spot) => spots.push(spot),
      memory: {
        remembered: byte === undefined ? null : Uint8Array.of(byte),
        store: { save },
      },
    },
    (order) => orders.push(JSON.stringify(order).replace(/["{}]/g, '')),
    'no program yet',
  );
  const hear = async (values: RobotFields) => {
    body.hear(values);
    await time.pass(1);
  };
  const send = async (what: 'approach' | 'leave' | 'work' | 'stop') => {
    body.command(what === 'approach' ? { do: what, pad: 1 } : { do: what });
    await time.pass(1);
  };
  const place = () => body.report().place;
  return { time, body, orders, saved, reports, spots, hear, tell: send, place };
}

test('a robot counts as possibly docked until its program first reports', async () => {
  const { body, orders, hear } = robot();
  expect(body.report()).toMatchObject({
    place: 'docked',
    fault: 'no program yet',
    faultCode: 'program-unavailable',
  });
  await hear({ battery: 61.4 });
  expect(body.report()).toMatchObject({ place: 'docked', fault: null, batteryPercent: 61 });
  expect(orders).toEqual([]);
  await hear({ place: 'away' });
  expect(orders).toEqual(['do:work']);
});

test('the place is a guess until the program reports more than away', async () => {
  const { body, hear } = robot();
  await hear({ battery: 50, place: 'away' });
  expect(body.report().isPlaceGuessed).toBe(true);
  await hear({ place: 'docked' });
  expect(body.report()).not.toHaveProperty('isPlaceGuessed');
});

test('a position update goes to the map, and triggers no report', async () => {
  const { reports, spots, hear } = robot();
  await hear({ place: 'away' });
  const before = reports.length;
  await hear({ at: [3.5, 1.2] });
  expect(spots).toEqual([[3.5, 1.2]]);
  expect(reports).toHaveLength(before);
});

test('a full turn on the pad updates the state on disk', async () => {
  const { time, orders, saved, hear, tell: send, place } = robot();
  await hear({ place: 'away' });
  await send('approach');
  expect({ orders, saved }).toEqual({ orders: ['do:work', 'do:approach,pad:p2'], saved: [1] });
  expect(place()).toBe('approaching');
  await time.pass(1000);
  await hear({ place: 'docked' });
  await send('leave');
  await send('work');
  expect(orders.slice(2)).toEqual(['do:leave']);
  await hear({ place: 'leaving' });
  await hear({ place: 'away' });
  expect(orders.slice(3)).toEqual(['do:work']);
  expect(saved).toEqual([1, 0]);
});

describe('messages that cross', () => {
  test('a report that may predate a command is requested again', async () => {
    const { time, orders, hear, tell: send, place } = robot();
    await hear({ place: 'away' });
    await send('approach');
    await hear({ place: 'away', battery: 40 });
    expect(place()).toBe('approaching');
    await time.pass(400);
    expect(orders.at(-1)).toBe('do:report');
    await hear({ place: 'away' });
    expect(place()).toBe('away');
  });

  test('an approach that waits for a slow disk has not missed the pad', async () => {
    const { time, orders, hear, tell: send, place } = robot({ saveMs: 2000 });
    await hear({ place: 'away' });
    await send('approach');
    await time.pass(1000);
    await hear({ place: 'away' });
    expect({ place: place(), orders }).toEqual({ place: 'approaching', orders: ['do:work'] });
    await time.pass(1100);
    expect(orders.at(-1)).toBe('do:approach,pad:p2');
    await hear({ place: 'away' });
    expect(place()).toBe('approaching');
    await time.pass(400);
    await hear({ place: 'away' });
    expect(place()).toBe('away');
  });

  test('an empty reply confirms the previous report', async () => {
    const { time, hear, tell: send, place } = robot();
    await hear({ place: 'docked' });
    await send('leave');
    await hear({ place: 'away' });
    await hear({});
    await time.pass(400);
    expect(place()).toBe('leaving');
    await hear({});
    expect(place()).toBe('away');
  });

  test('an acknowledgement does not confirm a report that crossed a command', async () => {
    const { time, body, hear, tell, place } = robot();
    await hear({ place: 'away' });
    await tell('approach');
    await hear({ place: 'away' });
    await time.pass(1000);
    body.hear({}, [], true);
    expect(place()).toBe('approaching');
    body.hear({});
    expect(place()).toBe('away');
  });

  test('a program that has followed the command is trusted immediately', async () => {
    const { hear, tell: send, place } = robot();
    await hear({ place: 'away' });
    await send('approach');
    await hear({ place: 'approaching' });
    await hear({ place: 'away' });
    expect(place()).toBe('away');
  });

  test('an approach that is cancelled before it is sent never reaches the program', async () => {
    const { time, body, orders, hear } = robot();
    await hear({ place: 'away' });
    body.command({ do: 'approach', pad: 0 });
    body.command({ do: 'stop' });
    await time.pass(10);
    expect(orders).toEqual(['do:work', 'do:stop']);
  });
});

describe('a program that dies', () => {
  test('on the pad keeps it occupied until a commanded departure is confirmed', async () => {
    const { time, body, orders, hear, tell: send, place } = robot();
    await hear({ place: 'away', battery: 30 });
    await send('approach');
    await hear({ place: 'docked' });
    body.lost('drive.py has ended (signal SIGKILL)', 'ended');
    await time.pass(1);
    expect(body.report()).toMatchObject({
      place: 'docked',
      batteryPercent: null,
      fault: 'drive.py has ended (signal SIGKILL)',
    });
    await hear({ place: 'away', battery: 30 });
    expect(body.report()).toMatchObject({ place: 'leaving', fault: null });
    await hear({ place: 'away' });
    expect(place()).toBe('leaving');
    await send('leave');
    expect(orders.at(-1)).toBe('do:leave');
    await hear({ place: 'leaving' });
    await hear({ place: 'away' });
    expect(place()).toBe('away');
  });

  test('during an approach is not trusted when it next reports away', async () => {
    const { body, hear, tell: send, place } = robot();
    await hear({ place: 'away' });
    await send('approach');
    body.lost('gone', 'ended');
    expect(place()).toBe('approaching');
    await hear({ place: 'away' });
    expect(place()).toBe('leaving');
  });

  test('away from the pads is trusted when it next reports away', async () => {
    const { body, hear, place } = robot();
    await hear({ place: 'away' });
    body.lost('gone', 'ended');
    await hear({ place: 'away' });
    expect(place()).toBe('away');
  });

  test('is trusted again once its successor has reported the robot docked', async () => {
    const { saved, hear, place } = robot({ wasAtPad: true });
    await hear({ place: 'docked', fault: 'a wheel is blocked' });
    await hear({ place: 'away' });
    expect([place(), saved]).toEqual(['away', [0]]);
  });

  test('together with Roost must still leave the pad, because of the state on disk', async () => {
    const { orders, saved, hear, tell: send, place } = robot({ wasAtPad: true });
    await hear({ place: 'away' });
    expect(place()).toBe('leaving');
    await send('leave');
    await hear({ place: 'leaving' });
    await hear({ place: 'away' });
    await send('work');
    expect({ place: place(), orders, saved }).toEqual({
      ...{ place: 'away', orders: ['do:leave', 'do:work'], saved: [0] },
    });
  });
});

test('the place that a hung program reports is trusted when it resumes', async () => {
  const { body, hear, place } = robot();
  await hear({ place: 'docked', battery: 50 });
  body.lost('does not answer', 'hung');
  expect(body.report()).toMatchObject({ fault: 'does not answer', batteryPercent: null });
  await hear({ place: 'away' });
  expect(body.report().batteryPercent).toBe(50);
  expect({ place: place(), fault: body.report().fault }).toEqual({ place: 'away', fault: null });
});

test('a robot that needs longer to leave than the lease allows has a fault', async () => {
  const { body, hear } = robot();
  await hear({ place: 'away', leaveMs: 5001 });
  expect(body.report().fault).toMatchInlineSnapshot(
    `"the robot needs 5001 ms to leave a pad, but leases allow only 5000 ms; set leaveMs: 5001 next to its program in every member's swarm file"`,
  );
  await hear({ leaveMs: 5000 });
  expect(body.report()).toMatchObject({ fault: null, leaveMs: 5000 });
});

test('travel times are reported by pad index, and unknown pads are omitted', async () => {
  const { body, hear } = robot();
  await hear({ place: 'away', reachMs: { p2: 20_000, p9: 1 } });
  expect(body.report().reachMs).toEqual({ 1: 20_000 });
});

describe('the order of evidence', () => {
  const MOVED = 'do:stop,moved:true';

  test.each<[string, RobotFields, string]>([
    ['a remembered departure', { place: 'leaving', fault: 'jammed' }, 'away'],
    ['a remembered docking', { place: 'docked', roostDockSensor: false }, 'away'],
    ['closed contacts', { place: 'docked', roostDockSensor: true, fault: 'jammed' }, 'docked'],
    ['a docking of unknown origin', { place: 'docked' }, 'docked'],
    ['a lane sensor', { place: 'leaving', roostInLane: true }, 'leaving'],
  ])('after a statement, a program that keeps reporting %s', async (_, report, expected) => {
    const { body, time, hear, place, orders } = robot({ wasAtPad: true });
    await hear(report);
    body.command({ do: 'stop', moved: true });
    await time.pass(900);
    expect(place()).toBe(expected);
    await hear(report);
    expect([place(), orders]).toEqual([expected, [MOVED]]);
  });

  test('closed contacts end an accepted statement', async () => {
    const { body, time, hear, place } = robot();
    await hear({ place: 'leaving', roostDockSensor: true });
    body.command({ do: 'stop', moved: true });
    await time.pass(900);
    await hear({ place: 'docked' });
    await hear({ place: 'leaving' });
    expect(place()).toBe('leaving');
  });

  test('a program that is down gets the statement later, even after a restart of Roost', async () => {
    const first = robot({ wasAtPad: true });
    first.body.command({ do: 'stop', moved: true });
    await first.time.pass(900);
    expect(first.place()).toBe('away');
    const { hear, place, orders, saved } = robot({ saved: first.saved.at(-1)! });
    await hear({ place: 'leaving' });
    expect([place(), orders]).toEqual(['away', [MOVED, 'do:work']]);
    await hear({ place: 'away' });
    expect(saved).toEqual([0]);
  });

  test.each([
    ['stop', 900, 200],
    ['leave', 2900, 200],
  ] as const)('a robot outside the lane is away once %s is over', async (order, before, after) => {
    const { time, hear, tell, place, orders } = robot({ leaveMs: 3000 });
    await hear({ place: 'away', roostInLane: false });
    await tell('approach');
    await hear({ place: 'approaching' });
    await time.pass(60_000);
    await tell(order);
    await time.pass(before);
    expect(place()).not.toBe('away');
    await time.pass(after);
    expect([place(), orders.at(-1)]).toEqual(['away', MOVED]);
  });

  test('a restarted program that is outside the lane need not move to prove it', async () => {
    const { body, hear, orders } = robot({ wasAtPad: true });
    await hear({ place: 'away', roostInLane: false });
    expect([body.report().isPlaceGuessed, orders]).toEqual([undefined, ['do:work']]);
  });
});

test('a program that never connects is starting for 60 s, and then has only a fault', async () => {
  const { time, body, reports } = robot();
  await time.pass(59_000);
  expect(body.report()).toMatchObject({ isStarting: true, faultCode: 'program-unavailable' });
  await time.pass(2000);
  expect(reports.map(({ isStarting, faultCode }) => [isStarting, faultCode])).toEqual([
    [undefined, 'program-unavailable'],
  ]);
});

test('a program that is running keeps starting until its session gives up', async () => {
  const { time, body } = robot();
  body.connected();
  await time.pass(300_000);
  expect(body.report().isStarting).toBe(true);
  body.lost('the program is not responding', 'hung');
  expect(body.report().isStarting).toBeUndefined();
});
