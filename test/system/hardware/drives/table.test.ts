/**
 * Each kind of drive, crossed with each failure, while standing and in both directions. One Arduino
 * carries all drives, and its pins and clock judge each of them.
 */

import { describe, expect, test } from 'vitest';
import { openRig, type Rig } from './rig.ts';

interface Kind {
  readonly component: string;
  /** The signed power, from the signals that reach the driver. */
  power(rig: Rig): number;
}

const servoPower = (widthUs: number): number =>
  widthUs === 0 || Math.abs(widthUs - 1500) < 40 ? 0 : widthUs - 1500;

const KINDS: Readonly<Record<string, Kind>> = {
  'two-pin bridge': {
    component: 'motor({ pins: { pwm: 5, dir: 4 } })',
    power: ({ arduino }) => arduino.duty('D5') * (2 * arduino.duty('D4') - 1),
  },
  'three-pin bridge with an enable pin': {
    component: 'motor({ pins: { pwm: 6, dir: 7, cdir: 8, enable: 12 } })',
    power: ({ arduino }) =>
      arduino.duty('D12') * arduino.duty('D6') * (arduino.duty('D7') - arduino.duty('D8')),
  },
  invertPWM: {
    component: 'motor({ pins: { pwm: 3, dir: 2 }, invertPWM: true })',
    power: ({ arduino }) => arduino.duty('D2') - arduino.duty('D3'),
  },
  'continuous servo': {
    component: 'servo(9)',
    power: ({ meter }) => servoPower(meter.widthUs('D9')),
  },
  ESC: {
    component: 'esc(10)',
    power: ({ meter }) => servoPower(meter.widthUs('D10')),
  },
  'Adafruit V2': {
    component: 'motor(five.Motor.SHIELD_CONFIGS.ADAFRUIT_V2.M1)',
    power: ({ shield }) => shield.duty(8) * (shield.duty(9) - shield.duty(10)),
  },
  'continuous servo on a PCA9685': {
    component: "servo({ controller: 'PCA9685', pin: 0, pwmRange: [600, 2400] })",
    // johnny-five counts 4 µs per step.
    power: ({ servoShield }) => servoPower(4 * 4096 * servoShield.duty(0)),
  },
};

const SETUP = `
const motor = (options) => {
  const one = new five.Motor(options);
  return (sign) => (sign === 0 ? one.stop() : one[sign > 0 ? 'forward' : 'reverse'](150));
};
const servo = (options) => {
  const one = new five.Servo.Continuous(options);
  return (sign) => (sign === 0 ? one.stop() : one[sign > 0 ? 'cw' : 'ccw'](0.5));
};
const esc = (pin) => {
  const one = new five.ESC({ pin, device: 'FORWARD_REVERSE' });
  return (sign) => one.throttle(1500 + 300 * sign);
};
const drives = [${Object.values(KINDS).map(({ component }) => component)}];
const drive = (sign) => drives.forEach((one) => one(sign));
const led = new five.Led(13);
`;

/** The two inputs of a bridge cannot be written in the same instant. */
const SKEW_MS = 5;

const forAll = <T>(get: (name: string) => T) =>
  Object.fromEntries(Object.keys(KINDS).map((name) => [name, get(name)]));

const signsOf = (rig: Rig) => forAll((name) => Math.sign(KINDS[name]!.power(rig)) || 0);

async function expectSigns(rig: Rig, sign: number): Promise<void> {
  const isSo = (): boolean => Object.values(signsOf(rig)).every((one) => one === sign);
  const endMs = rig.arduino.nowMs + 1000;
  await rig.until('the drives follow', () => isSo() || rig.arduino.nowMs > endMs);
  expect(signsOf(rig), rig.output).toEqual(forAll(() => sign));
}

/** For each drive, the last time at which it was on, in milliseconds from now. */
function recordLastOn(rig: Rig): Record<string, number> {
  const startMs = rig.arduino.nowMs;
  const [lastOnMs, onForMs] = [forAll(() => 0), forAll(() => 0)];
  rig.onSample = () => {
    for (const [name, { power }] of Object.entries(KINDS)) {
      onForMs[name] = power(rig) === 0 ? 0 : onForMs[name]! + 1;
      if (onForMs[name] > SKEW_MS) lastOnMs[name] = Math.round(rig.arduino.nowMs - startMs);
    }
  };
  return lastOnMs;
}

/** Drops one byte from the first copy of each message that configures, guards or writes an output. */
function loseBytes(rig: Rig): Set<string> {
  const damaged = new Set<string>();
  const writes = /[\xe0-\xef\xf4\xf5][^\x80-\xff]{2}|\xf0(?:[pvx]|\v[^\cB\cC])[^\x80-\xff]*\xf7/g;
  rig.cable = (bytes) => {
    const text = bytes.toString('latin1').replace(writes, (message) => {
      if (damaged.has(message)) return message;
      damaged.add(message);
      return message.slice(0, 2) + message.slice(3);
    });
    return Buffer.from(text, 'latin1');
  };
  return damaged;
}

async function start(rig: Rig, sign: number) {
  const program = await rig.start('motorPins: [12]', SETUP);
  // The last message of the setup has arrived.
  await rig.until('the LED is an output', () => rig.arduino.level('D13') !== null);
  program.run(`drive(${sign})`);
  await expectSigns(rig, sign);
  return program;
}

function expectOffWithin(lastOnMs: Record<string, number>, limitMs: number): void {
  console.log(`the last motor was off after ${Math.max(...Object.values(lastOnMs))} ms`);
  expect(Object.entries(lastOnMs).filter(([, ms]) => ms > limitMs)).toEqual([]);
}

type Program = Awaited<ReturnType<Rig['start']>>;

describe.each([
  ['standing', 0],
  ['driving forward', 1],
  ['reversing', -1],
])('while %s', (_, sign) => {
  /** A standing drive must not even twitch. */
  const limitMs = sign === 0 ? 0 : 1000;

  test.each<[string, (program: Program, rig: Rig) => unknown]>([
    ['kill -9', ({ child }) => child.kill('SIGKILL')],
    ['Ctrl-C', ({ child }) => child.kill('SIGINT')],
    ['an exception', ({ run }) => run('undefined.length')],
    ['a reset', (_, { arduino }) => arduino.reset()],
  ])('%s ends the program, and the motors are off', async (_, strike) => {
    const rig = await openRig('roost');
    const program = await start(rig, sign);
    const lastOnMs = recordLastOn(rig);
    strike(program, rig);
    await rig.pass(1300);
    await rig.until('the program has ended', () => program.hasEnded);
    expectOffWithin(lastOnMs, limitMs);
  });

  test('a blocked event loop stops the motors, until the program starts them again', async () => {
    const rig = await openRig('roost');
    const program = await start(rig, sign);
    const lastOnMs = recordLastOn(rig);
    program.run("block(); led.on(); console.log('known at the first write:', disturbances)");
    await rig.pass(1100);
    rig.unblock();
    await rig.until('the program continues', () => rig.arduino.level('D13') === 'high');
    await rig.pass(700);
    program.run('drive(0)');
    await rig.pass(200);
    expectOffWithin(lastOnMs, limitMs);
    // An ESC always counts as running.
    expect(rig.output).toBe('ready\ndisturbance 1\nknown at the first write: 1\n');
    program.run(`drive(${sign || 1})`);
    await expectSigns(rig, sign || 1);
  });

  test('a lost byte in each write leaves no motor on', async () => {
    const rig = await openRig('roost');
    // A standing robot writes only while it is set up.
    let damaged = sign === 0 ? loseBytes(rig) : null;
    const program = await start(rig, sign);
    damaged ??= loseBytes(rig);
    const lastOnMs = recordLastOn(rig);
    program.run('drive(0)');
    await rig.pass(1300);
    expectOffWithin(lastOnMs, 1000);
    expect(damaged.size).toBeGreaterThanOrEqual(Object.keys(KINDS).length);
    program.run(`drive(${-sign || 1})`);
    await expectSigns(rig, -sign || 1);
    rig.cable = (bytes) => bytes;
    program.child.kill('SIGKILL');
    await expectSigns(rig, 0);
  });
});
