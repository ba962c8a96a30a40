/** `runRobot` over the program protocol: its reports, and when it exits to be restarted. */

import { expect, test } from 'vitest';
import { MotorDriver } from '../../../firmware/library/motor-driver.ts';
import type { ProgramMotors } from '../../../firmware/library/motors.ts';
import type { RobotFields, RobotOrder } from '../../../hardware/program/messages.ts';
import { FakeClock } from '../../support/clock.ts';
import { ruledProgram } from '../../support/ruled-program.ts';

function fail(): never {
  throw new Error('the port is closed');
}

function start(changes: Partial<ProgramMotors>, { restarts = '' } = {}) {
  const time = FakeClock.withoutIo();
  const motors: ProgramMotors = {
    driveTo() {},
    backOff() {},
    stop() {},
    battery: () => 50,
    ...changes,
  };
  const seen = { report: {} as RobotFields, exitAtMs: null as number | null, saved: restarts };
  const ports = { clock: time, makeTimer: time.makeTimer, warn() {} };
  const { rules, write } = ruledProgram(
    ports,
    (order) => driver.session.obey(order),
    (report) => Object.assign(seen, { report }),
  );
  const startMs = time.nowMs();
  const driver: MotorDriver = new MotorDriver(motors, {
    ...{ ...ports, write },
    setbacks: { text: '', save() {} },
    laneVerdict: { text: '', save() {} },
    restarting: {
      restarts: { text: restarts, save: (saved) => Object.assign(seen, { saved }) },
    },
    exit: () => Object.assign(seen, { exitAtMs: time.nowMs() - startMs }),
  });
  driver.start(null);
  driver.session.open();
  const pass = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 100) {
      await new Promise(setImmediate);
      await time.pass(100);
    }
  };
  const order = (order: RobotOrder) => queueMicrotask(() => rules.obey(order));
  return { motors, seen, pass, order };
}

test.each([
  ['stop fails', { stop: fail }, { do: 'stop' }],
  ['stop hangs', { stop: () => new Promise(() => {}) }, { do: 'stop' }],
  ['backOff keeps throwing', { backOff: fail }, { do: 'leave' }],
] as const)('the program exits 20 to 40 s after %s', async (_, changes, first) => {
  const { seen, pass, order } = start(changes);
  order(first);
  await pass(40_000);
  expect(seen.exitAtMs).toBeGreaterThanOrEqual(20_000);
  expect(seen.saved).toBe('1');
});

test('the program exits if its gauge stops working, but not if it never has', async () => {
  const [broken, lost] = [start({ battery: fail }), start({})];
  await lost.pass(1000);
  lost.motors.battery = fail;
  for (const { pass } of [broken, lost]) await pass(30_000);
  expect([broken.seen.exitAtMs, lost.seen.exitAtMs]).toEqual([null, expect.any(Number)]);
});

test('a move that returns false fails, and restarts nothing', async () => {
  const { seen, pass, order } = start({ backOff: () => false });
  order({ do: 'leave' });
  await pass(60_000);
  expect(seen).toMatchObject({ exitAtMs: null, report: { place: 'leaving' } });
  expect(seen.report.alarm).toContain('it returned false');
});

test.each([
  ['1', 40_000],
  ['2', 80_000],
])('after %s restarts, the next waits %i ms', async (restarts, expectedMs) => {
  const { seen, pass, order } = start({ stop: fail }, { restarts });
  order({ do: 'stop' });
  await pass(expectedMs + 1000);
  expect([seen.exitAtMs, seen.saved]).toEqual([expectedMs, `${Number(restarts) + 1}`]);
});

test('a stuck function ends the program within a second, also after an earlier restart', async () => {
  const hangs = { backOff: () => new Promise<void>(() => {}) };
  const { seen, pass, order } = start(hangs, { restarts: '1' });
  order({ do: 'leave' });
  await pass(1000);
  order({ do: 'stop' });
  await pass(1000);
  expect(seen.exitAtMs).toBeGreaterThan(1500);
});

test('a restarted program backs off on its first leave, but not on a repeated one', async () => {
  let calls = 0;
  const { seen, pass, order } = start({ backOff: () => void calls++ });
  for (const _ of [1, 2]) {
    order({ do: 'leave' });
    await pass(1000);
  }
  expect([calls, seen.report.place]).toEqual([1, 'away']);
});

test('an invalid battery level becomes unknown, with an alarm that names it', async () => {
  const { seen, pass, order } = start({ battery: () => Number.NaN });
  await pass(4000);
  order({ do: 'report' });
  expect(seen.report).toMatchObject({ battery: null, alarm: expect.stringContaining('battery') });
});

test('status() with an unknown key raises an alarm, and keeps the last cable', async () => {
  const { motors, seen, pass } = start({ status: () => ({ roostCable: true }) });
  await pass(1000);
  motors.status = () => ({ cable: false }) as never;
  await pass(4000);
  expect(seen.report).toMatchObject({ roostCable: true, alarm: expect.stringContaining('status') });
});
