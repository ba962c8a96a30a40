/** The calls that a program's motors receive under `runRobot`. */

import { expect, onTestFinished, test } from 'vitest';
import { inquiries } from '../../../firmware/library/disturbances.ts';
import { runRobot } from '../../../firmware/library/index.ts';
import { Lane, type LanePorts } from '../../../firmware/library/lane.ts';
import { MotorDriver } from '../../../firmware/library/motor-driver.ts';
import type { Motors, Work } from '../../../firmware/library/motors.ts';
import { OwnRobot } from '../../../hardware/program/own-robot.ts';
import { GROUP_WAIT_MS } from '../../../monitor/notify/alarm-tracker.ts';
import { RandomStream } from '../../../sim/world/random-stream.ts';
import type { BodyCommand } from '../../../src/roles/body.ts';
import { FakeClock } from '../../support/clock.ts';
import { ruledProgram } from '../../support/ruled-program.ts';
import { SEED } from '../../support/seed.ts';

const WORK = { do: 'work' } as const;
const WAIT = { do: 'wait', pad: 0, ahead: 1 } as const;
const STOP = { do: 'stop' } as const;
const APPROACH = { do: 'approach', pad: 0 } as const;
const LEAVE = { do: 'leave' } as const;

function fail(): never {
  throw new Error('bus error');
}

/** A drive takes 1 s. An interrupted motion switches its motor on again, and returns after 50 ms. */
async function start(
  changes: Partial<Motors> = {},
  {
    wasAtPad = false,
    makesWay = false,
    isDocked = null as boolean | null,
    disk = { text: '' },
    verdict = { text: '' },
  } = {},
) {
  const time = FakeClock.withoutIo();
  const truth = { motor: 'off', running: 0, overlaps: 0, calls: [] as string[] };
  const move = async (name: string, ms: number, signal: AbortSignal): Promise<void> => {
    truth.calls.push(name);
    truth.overlaps += truth.running++;
    truth.motor = name;
    await new Promise<void>((resolve) => {
      const timer = time.makeTimer(resolve);
      timer.set(time.nowMs() + ms);
      signal.onabort = () => timer.set(time.nowMs() + 50);
    });
    truth.motor = signal.aborted ? name : 'off';
    truth.running -= 1;
  };
  const motors: Motors = {
    driveTo: (_pad, { signal }) => move('driveTo', 1000, signal),
    backOff: ({ signal }) => move('backOff', 1000, signal),
    work: ({ signal }) => move('work', 60_000, signal),
    ...(makesWay && { makeWay: (_pad, { signal }) => move('makeWay', 1000, signal) }),
    stop: () => (truth.motor = 'off'),
    battery: () => 50,
    ...changes,
  };
  const warnings: string[] = [];
  const ports = {
    setbacks: { text: disk.text, save: (text: string) => Object.assign(disk, { text }) },
    laneVerdict: { text: verdict.text, save: (text: string) => Object.assign(verdict, { text }) },
    clock: time,
    makeTimer: time.makeTimer,
    pads: ['p1'],
    crossingMs: 0,
    leaveMs: 2000,
    maxLeaveMs: 2000,
    memory: { remembered: Uint8Array.of(+wasAtPad), store: { save: async () => {} } },
    onReport() {},
    exit() {},
    warn: (text: string) => warnings.push(text),
  };
  const { rules, write } = ruledProgram(
    ports,
    (order) => driver.session.obey(order),
    (values) => body.hear(values),
  );
  const body: OwnRobot = new OwnRobot(ports, (order) => rules.obey(order), 'no program yet');
  const driver: MotorDriver = new MotorDriver(motors, { ...ports, write });
  driver.start(isDocked);
  driver.session.open();
  await time.pass(100);
  const command = (given: BodyCommand, ms = 100) => {
    body.command(given);
    return time.pass(ms);
  };
  return { time, truth, motors, body, driver, command, warnings };
}

test.each([WAIT, STOP])('$do stops the work immediately, and work resumes it', async (rest) => {
  const { time, truth, command } = await start();
  expect(truth.motor).toBe('work');
  await command(rest, 0);
  expect(truth.motor).toBe('off');
  await time.pass(10_000);
  expect(truth.motor).toBe('off');
  await command(WORK);
  expect(truth.motor).toBe('work');
});

test.each([
  ['driveTo', APPROACH],
  ['backOff', { ...LEAVE, undock: true }],
  ['makeWay', { ...WAIT, makeWay: 0 }],
] as const)('stop runs between work that has returned and %s', async (name, next) => {
  const { truth, motors, command } = await start({ work() {} }, { makesWay: true });
  motors.stop = () => truth.calls.push('stop');
  await command(next, 600);
  expect(truth.calls).toEqual(['stop', name]);
});

test('stop runs between work that has returned and another attempt to make way', async () => {
  const calls: string[] = [];
  const { driver, command } = await start({
    work: () => calls.push('work'),
    stop: () => calls.push('stop'),
    makeWay: () => calls.push('makeWay') && fail(),
  });
  driver.report({ activity: 'idle' });
  await command(STOP);
  calls.length = 0;
  await command({ ...WORK, makeWay: 0 }, 6000);
  expect(calls.join(' ')).toContain('work stop makeWay');
});

test('running work sees a hold and a met need without being restarted', async () => {
  const seen: Work[] = [];
  const { command } = await start({ work: (work) => new Promise(() => seen.push(work)) });
  expect(seen).toMatchObject([{ held: false, ready: null }]);
  await command({ do: 'work', held: true, ready: 60 });
  expect(seen).toMatchObject([{ held: true, ready: 60, signal: { aborted: false } }]);
});

test.each([false, true])(
  'motions never overlap, and stop always holds, with makeWay: %s',
  async (makesWay) => {
    const chance = new RandomStream(SEED, 'commands');
    const { truth, command } = await start({}, { makesWay });
    const permitted = makesWay ? [WORK, WAIT, STOP].map((each) => ({ ...each, makeWay: 0 })) : [];
    for (let step = 0; step < 1000; step += 1) {
      const next = chance.pick([WORK, WAIT, STOP, APPROACH, LEAVE, ...permitted]);
      await command(next, chance.pick([0, 20, 100, 1200]));
      if (next === STOP) expect(truth.motor).toBe('off');
    }
    expect([truth.overlaps, new Set(truth.calls).size]).toEqual([0, makesWay ? 4 : 3]);
  },
);

test.each([
  ['busy', ['work']],
  ['idle', ['makeWay', 'work']],
] as const)('a departure of a robot that is %s is followed by %j', async (activity, calls) => {
  const { truth, command, driver } = await start({}, { makesWay: true });
  driver.report({ activity });
  await command(APPROACH, 2000);
  await command(LEAVE, 2000);
  truth.calls.length = 0;
  await command({ ...WORK, makeWay: 0 }, 10_000);
  expect(truth.calls).toEqual(calls);
});

test('the work function of an idle robot resumes after each attempt to make way', async () => {
  const { truth, command, driver, body } = await start({ makeWay: fail });
  driver.report({ activity: 'idle' });
  await command(STOP);
  await command({ ...WORK, makeWay: 0 }, 20_000);
  expect([truth.motor, body.report().way]).toEqual(['work', 'failed']);
});

test.each(['work', 'driveTo', 'backOff'] as const)(
  'an exception in %s stops the motors, and the alarm names its line until it succeeds',
  async (name) => {
    const { truth, motors, body, command } = await start();
    const healthy = { ...motors };
    const cycle = async () => {
      for (const next of [LEAVE, WAIT, WORK, APPROACH, LEAVE]) await command(next, 1200);
    };
    motors.stop = () => truth.calls.push('stop');
    const calledNext = Promise.withResolvers<unknown>();
    motors[name] = () => {
      const index = truth.calls.length;
      setImmediate(() => calledNext.resolve(truth.calls[index]));
      fail();
    };
    await cycle();
    expect(await calledNext.promise).toBe('stop');
    expect(body.report().alarm).toMatch(/\(\) failed at motor-driver.test.ts:\d+: bus error/);
    expect(body.report().place).toBe(name === 'backOff' ? 'leaving' : 'away');
    Object.assign(motors, healthy);
    await cycle();
    expect(body.report()).toMatchObject({ place: 'away', alarm: null, fault: null });
  },
);

test('the alarm of a single error in work ends before it causes a notification', async () => {
  const { time, motors, body } = await start({ work: fail });
  motors.work = () => new Promise(() => {});
  expect(body.report().alarm).toContain('work()');
  await time.pass(GROUP_WAIT_MS - 2000);
  expect(body.report().alarm).toBeNull();
});

test.each([
  { afterMs: 0, fromMs: 0 },
  { afterMs: 20_000, fromMs: 26_000 },
])('work that always fails after $afterMs ms has a lasting alarm', async ({ afterMs, fromMs }) => {
  const { time, motors, body } = await start({ work: fail });
  motors.work = () =>
    new Promise<void>((resolve) => time.makeTimer(resolve).set(time.nowMs() + afterMs)).then(fail);
  await time.pass(fromMs);
  for (let second = 0; second < 40; second += 1) {
    expect(body.report().alarm).toContain('work()');
    await time.pass(1000);
  }
});

test('work that ignores its signal is a fault, and no drive starts until it returns', async () => {
  const hang = Promise.withResolvers<void>();
  const { time, truth, body, command } = await start({ work: () => hang.promise });
  await command(APPROACH, 3100);
  expect([body.report().fault, truth.calls]).toEqual([expect.stringContaining('work()'), []]);
  truth.motor = 'work';
  await time.pass(1000);
  expect(truth.motor).toBe('off');
  await command(STOP);
  hang.resolve();
  await time.pass(100);
  expect([body.report().fault, truth.calls]).toEqual([null, []]);
});

test('a stop that throws is a fault until a later one succeeds', async () => {
  const { truth, motors, body, command } = await start({ stop: fail });
  await command(APPROACH);
  expect([body.report().fault, truth.calls]).toEqual([expect.stringContaining('stop()'), ['work']]);
  motors.stop = () => {};
  await command({ do: 'stop', resume: true });
  expect(body.report().fault).toBeNull();
});

test.each([
  { how: 'throws', battery: fail, logged: 1 },
  { how: 'hangs', battery: () => new Promise<number>(() => {}), logged: 1 },
  { how: 'returns NaN', battery: () => Number.NaN, logged: 0 },
])(
  'a battery function that $how gives an unknown level, and later an alarm',
  async ({ battery, logged }) => {
    const { time, truth, motors, body, warnings } = await start();
    motors.battery = battery;
    await time.pass(1000);
    expect(body.report().alarm).toBeNull();
    await time.pass(5000);
    expect(body.report().alarm).toContain('battery');
    expect(body.report()).toMatchObject({ batteryPercent: null, fault: null });
    expect([truth.motor, warnings.length]).toEqual(['work', logged]);
  },
);

test.each([
  [{ wasAtPad: true }, 'leaving'],
  [{ isDocked: true }, 'docked'],
])(
  'a robot that starts with %o neither works nor is away until it has fully backed off',
  async (position, place) => {
    const { truth, body, command } = await start({}, position);
    await command(LEAVE);
    await command(STOP, 2000);
    expect([body.report().place, truth.calls]).toEqual([place, ['backOff']]);
    await command(LEAVE, 1100);
    await command(WORK);
    expect([body.report().place, truth.motor]).toEqual(['away', 'work']);
  },
);

test.each([
  { isDocked: false, ignored: 'driveTo()' },
  { isDocked: true, ignored: 'backOff()' },
])('an isDocked that is always $isDocked only causes a warning', async ({ isDocked, ignored }) => {
  const { body, command, warnings } = await start({ isDocked: () => isDocked }, { isDocked });
  for (const [next, place] of [
    [LEAVE, 'away'],
    [APPROACH, 'docked'],
    [LEAVE, 'away'],
  ] as const) {
    await command(next, 5000);
    expect(body.report()).toMatchObject({ place, alarm: null, isPlaceRemembered: true });
  }
  expect(warnings).toEqual([expect.stringContaining(ignored)]);
});

test('with roostDockSensor, contacts that have never opened keep the pad', async () => {
  const { body, driver, command } = await start({ isDocked: () => true }, { isDocked: true });
  driver.report({ roostDockSensor: true });
  await command(LEAVE, 5000);
  expect(body.report()).toMatchObject({
    place: 'docked',
    alarm: expect.stringContaining('isDocked()'),
  });
});

test('a drive that returns false has failed', async () => {
  const { body, truth, command } = await start({ driveTo: () => false });
  await command(APPROACH, 2000);
  expect([body.report().place, truth.calls.at(-1)]).toEqual(['away', 'backOff']);
});

test.each(['driveTo', 'backOff'] as const)('stop follows a %s that succeeds', async (name) => {
  const { truth, body, command } = await start({
    [name]: () => void Object.assign(truth, { motor: name }),
  });
  await command(APPROACH, 1200);
  if (name === 'backOff') await command(LEAVE);
  expect([truth.motor, body.report().place]).toEqual([
    'off',
    name === 'backOff' ? 'away' : 'docked',
  ]);
});

test('an undocking that the board has disturbed keeps the pad, and is repeated', async () => {
  const { time, truth, body, driver, command } = await start({}, { wasAtPad: true });
  await command(LEAVE, 500);
  driver.disturb(new Error('the board has stopped the motors'));
  await time.pass(2000);
  expect([truth.motor, body.report()]).toMatchObject([
    'off',
    { place: 'leaving', alarm: expect.stringContaining('the board has stopped') },
  ]);
  await time.pass(5000);
  expect([truth.calls, body.report()]).toMatchObject([
    ['backOff', 'backOff'],
    { place: 'away', alarm: null },
  ]);
});

test('a move counts only once the board has confirmed it', async () => {
  const { time, body, driver, command } = await start({ backOff() {} }, { wasAtPad: true });
  const answer = Promise.withResolvers<void>();
  const board = (answers: unknown) => (answers as Promise<void>[]).push(answer.promise);
  inquiries.subscribe(board);
  onTestFinished(() => void inquiries.unsubscribe(board));
  await command(LEAVE, 1000);
  driver.disturb(new Error('the board was reset'));
  answer.resolve();
  await time.pass(100);
  expect(body.report()).toMatchObject({
    place: 'leaving',
    alarm: expect.stringContaining('was reset'),
  });
});

test("the end of the library's fault leaves the one that the program has reported", async () => {
  const { motors, body, driver, command } = await start({ stop: fail });
  driver.report({ fault: 'the wheel is blocked' });
  await command(STOP);
  motors.stop = () => {};
  await command({ do: 'stop', resume: true });
  expect(body.report().fault).toBe('the wheel is blocked');
});

test('a restart does not renew the futile undockings', async () => {
  const disk = { text: '' };
  const undockings = [];
  for (let run = 0; run < 3; run += 1) {
    const { truth, driver, command } = await start({ driveTo: fail }, { disk });
    await command(APPROACH, 3000);
    await command(APPROACH, 3000);
    void driver.close();
    undockings.push(truth.calls.filter((name) => name === 'backOff').length);
  }
  expect(undockings).toEqual([2, 1, 0]);
});

test('a robot that is closing leaves its pad, but does not work again', async () => {
  const { truth, driver, command } = await start();
  await command(APPROACH, 1200);
  driver.beginClosing();
  await command(LEAVE, 1200);
  await command(WORK);
  expect(truth.calls).toEqual(['work', 'driveTo', 'backOff']);
});

test('runRobot names the functions that the motors lack', async () => {
  await expect(runRobot({ stop() {} } as Motors, [])).rejects.toThrow('driveTo, backOff, battery;');
});

const MOVED = { do: 'stop', moved: true } as const;
const backOffs = ({ calls }: { calls: string[] }) => calls.filter((name) => name === 'backOff');

test.each([
  ['open contacts', { isDocked: () => false }, ''],
  ['a function that has been right on a pad', {}, 'proven'],
])('after a restart, isInLane() with %s spares the undocking', async (_, sensors, text) => {
  const { truth, body, command } = await start(
    { ...sensors, isInLane: () => false },
    { wasAtPad: true, isDocked: 'isDocked' in sensors ? false : null, verdict: { text } },
  );
  await command(LEAVE, 500);
  expect([body.report().place, backOffs(truth)]).toEqual(['away', []]);
});

test('after a restart without contacts, an untried isInLane() spares no undocking', async () => {
  const { truth, command } = await start({ isInLane: () => false }, { wasAtPad: true });
  await command(LEAVE, 500);
  expect(truth.calls).toEqual(['backOff']);
});

test('isInLane() frees the pad of a robot that restarts on hold', async () => {
  const sensors = { isDocked: () => false, isInLane: () => false };
  const { body, command } = await start(sensors, { wasAtPad: true, isDocked: false });
  await command(STOP, 500);
  expect(body.report().place).toBe('away');
});

test('isInLane() is called once in a turn that goes well', async () => {
  let [calls, isOnPad] = [0, false];
  const { command } = await start({ isDocked: () => isOnPad, isInLane: () => ++calls > 0 });
  await command(APPROACH, 900);
  isOnPad = true;
  await command(APPROACH, 5000);
  await command(LEAVE, 500);
  isOnPad = false;
  await command(WORK, 5000);
  expect(calls).toBe(1);
});

test.each([
  ['has a parameter', (_x: number) => false, 1],
  ['is a variable', false, 0],
  ['throws', fail, 1],
  ['never returns', () => new Promise(() => {}), 1],
  ['returns a number', () => 0, 1],
])('a namesake of isInLane() changes nothing if it %s', async (_, isInLane, warned) => {
  const { truth, body, command, warnings } = await start({ isInLane: isInLane as never });
  await command(APPROACH, 600);
  await command(LEAVE, 3500);
  expect(body.report()).toMatchObject({ place: 'away', fault: null, alarm: null });
  expect([backOffs(truth).length, warnings.length]).toEqual([1, warned]);
});

test('a getter named isInLane is not read', () => {
  const motors = Object.create(Object.defineProperty({}, 'isInLane', { get: fail }));
  const ports = { laneVerdict: { text: '' } } as LanePorts;
  expect(new Lane(motors, ports, () => {}).state).toBeNull();
});

test('an isInLane() that was false on a pad is ignored after a restart, until it changes', async () => {
  const [verdict, isInLane] = [{ text: '' }, () => false];
  const first = await start({ isInLane }, { verdict });
  await first.command(APPROACH, 3000);
  expect([first.body.report().place, first.warnings.length]).toEqual(['docked', 1]);
  const restart = async (isInLane: () => boolean) => {
    const options = { verdict, wasAtPad: true, isDocked: false };
    const { truth, command } = await start({ isInLane, isDocked: () => false }, options);
    await command(LEAVE, 500);
    return backOffs(truth).length;
  };
  expect([await restart(isInLane), await restart(() => Boolean(0))]).toEqual([1, 0]);
});

test('an isDocked() that is true from the start outranks moved, unless it outlasts backOff()', async () => {
  const { body, command } = await start({ isDocked: () => true }, { isDocked: true });
  await command(MOVED, 2000);
  expect(body.report().place).toBe('docked');
  await command(LEAVE, 2000);
  await command(APPROACH, 2000);
  await command(MOVED, 1000);
  expect(body.report().place).toBe('away');
});

test('a robot that was moved off its pad works, although a slow gauge delays the statement', async () => {
  let isOnPad = true;
  const { time, truth, motors, driver, command } = await start(
    { isDocked: () => isOnPad },
    { isDocked: true },
  );
  await command(STOP);
  driver.report({ battery: 95 });
  motors.battery = () =>
    new Promise((done) => time.makeTimer(() => done(95)).set(time.nowMs() + 450));
  await time.pass(300);
  isOnPad = false;
  driver.report({ place: 'leaving' });
  await command(MOVED, 510);
  await command(WORK, 2000);
  expect(truth.motor).toBe('work');
});
