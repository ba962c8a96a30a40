/** The real johnny-five under `openBoard`'s supervision, on a fake RoostFirmata 1.0 in virtual time. */

import { setImmediate } from 'node:timers/promises';
import five from 'johnny-five';
import { describe, expect, onTestFinished, test } from 'vitest';
import { DriveSupervisor } from '../../../firmware/library/drive-supervisor.ts';
import { DriveWatch, type JohnnyFive } from '../../../firmware/library/drive-watch.ts';
import type { Level } from '../../../hardware/board/board.ts';
import type { FirmataBoard } from '../../../hardware/link/board-link.ts';
import { FirmataLink } from '../../../hardware/link/firmata-link.ts';
import { FakeArduino } from '../../hardware/fake-arduino.ts';
import { FakeClock } from '../../support/clock.ts';

const motor = (options: object) => new five.Motor(options as five.MotorOption);
/** @types/johnny-five lacks the presets. */
const { ADAFRUIT_V1, ADAFRUIT_V2 } = Reflect.get(five.Motor, 'SHIELD_CONFIGS');
const PLAIN = { pins: { pwm: 5, dir: 4 } };
const INVERTED = { ...PLAIN, invertPWM: true };

async function open(motorPins?: Record<number, Level>, isDeadManOptional = false) {
  // A component goes to the first board, and other test files may have left theirs.
  const { cache } = five.Board as unknown as { cache: object[] };
  const others = cache.splice(0);
  onTestFinished(() => void cache.unshift(...others));
  const time = FakeClock.withoutIo();
  const arduino = new FakeArduino(time);
  const guarded = Object.entries(motorPins ?? {}).map(([pin, safe]) => ({ pin: `D${pin}`, safe }));
  const link = new FirmataLink(
    'tty',
    { model: 'uno', deadMan: { kind: 'firmware', timeoutMs: 500 }, guarded },
    { clock: time, makeTimer: time.makeTimer, onNotice() {}, openPort: arduino.openPort },
    {
      onUp() {},
      onDown() {},
      onTrip: () => supervisor.handleTrip(),
      onAllClear: () => supervisor.handleAllClear(),
    },
  );
  onTestFinished(async () => void (await Promise.all([link.close(), time.pass(1500)])));
  await time.until('the board is up', () => link.live !== null);
  const live = link.live as FirmataBoard;
  const options = { isDeadManOptional, hasMotorPins: motorPins !== undefined };
  const watch = new DriveWatch(five as unknown as JohnnyFive, live, options);
  const events: string[] = [];
  const supervisor = new DriveSupervisor(live, watch, Object.keys(motorPins ?? {}).map(Number), {
    onDisturbance: () => events.push('disturbance'),
    onFatal: () => events.push('fatal'),
  });
  supervisor.renew();
  const run = async (ms: number): Promise<void> => {
    for (let passedMs = 0; passedMs < ms; passedMs += 100) {
      supervisor.renew();
      await time.pass(100);
    }
  };
  /** The board trips, and the host can read nothing until `resume` has run. */
  const stall = async (resume: () => void = () => {}): Promise<void> => {
    arduino.hang();
    await time.pass(600);
    arduino.hang(false);
    resume();
    await run(1000);
    await setImmediate();
  };
  const duties = (...pins: number[]) => pins.map((pin) => Math.round(255 * arduino.duty(pin)));
  return { time, arduino, io: live.io, events, run, stall, duties };
}

describe('a drive that Roost cannot stop', () => {
  const GROVE = { controller: 'GROVE_I2C_MOTOR_DRIVER', pin: 'A' };
  const onExpander = (controller: string) => () => {
    const { Virtual } = five.Board as unknown as { Virtual: new (io: unknown) => object };
    const board = new Virtual(new five.Expander({ controller } as never));
    onTestFinished(
      () => void (five as unknown as { Board: { cache: object[] } }).Board.cache.pop(),
    );
    return motor({ pins: { pwm: 1, dir: 2 }, board });
  };

  test.each<[string, () => unknown, string, Record<number, Level>?]>([
    ['another I2C driver', () => motor(GROVE), 'GROVE_I2C_MOTOR_DRIVER'],
    ['a motor on an expander', onExpander('MCP23017'), 'MCP23017'],
    ['a shield on old firmware', () => motor(ADAFRUIT_V2.M1), 'roost flash --arduino tty'],
    [
      'a servo on old firmware',
      () => new five.Servo({ pin: 9, type: 'continuous' }),
      'roost flash --arduino tty',
    ],
    ['invertPWM on three pins', () => motor({ pins: [5, 4, 7], invertPWM: true }), 'invertPWM'],
    [
      'invertPWM on a shift register',
      () => motor({ ...ADAFRUIT_V1.M1, invertPWM: true }),
      'invertPWM',
    ],
    ['a safe level that drives', () => motor(PLAIN), 'motorPins', { 5: 'high' }],
    ['safe levels that differ', () => motor(INVERTED), 'motorPins', { 4: 'low', 5: 'high' }],
    ['a speed pin without PWM', () => motor({ pins: [7, 4], invertPWM: true }), 'PWM output'],
    ['a pin that is written directly', () => new five.Pin(7).high(), 'motorPins: []'],
  ])('is refused by its constructor: %s', async (_, create, fix, motorPins) => {
    await open(motorPins);
    expect(create).toThrow(fix);
  });

  test('is accepted if the program opts out, and the others are still guarded', async () => {
    const { stall, duties } = await open(undefined, true);
    motor(GROVE).forward(200);
    motor(PLAIN).forward(200);
    expect(duties(5)).toEqual([200]);
    await stall();
    expect(duties(5)).toEqual([0]);
  });
});

test('a shift register, an LED and a listed pin are no reason to refuse', async () => {
  const { time, duties } = await open();
  motor(ADAFRUIT_V1.M1).forward(200);
  new five.Led(13).on();
  expect(duties(11, 13)).toEqual([200, 255]);
  await time.pass(500);
  expect(duties(11, 13)).toEqual([0, 255]);
});

test.each<[string, object, Record<number, Level>, number[]]>([
  ['an active-low motor', { pin: 5, invertPWM: true }, {}, [255, 0]],
  ['an inverted bridge', INVERTED, { 5: 'low' }, [0, 0]],
  ['an inverted bridge that brakes', INVERTED, { 4: 'high' }, [1, 255]],
])('%s is left at its stopping levels', async (_, options, motorPins, expected) => {
  const { time, arduino } = await open(motorPins);
  motor(options).start(100);
  arduino.hang();
  await time.pass(500);
  const levels = [5, 4].map((pin) => arduino.level(pin) === 'high');
  expect(levels).toEqual(expected.map((value) => value > 0));
});

describe('a stall', () => {
  test('is published once, before the next write returns, and restarts nothing', async () => {
    const { events, stall, duties } = await open();
    const [left, right] = [motor(PLAIN), motor({ pins: [6, 7] })];
    left.forward(200);
    right.forward(200);
    await stall(() => {
      left.stop();
      expect(events).toEqual(['disturbance']);
    });
    expect(events).toEqual(['disturbance']);
    expect(duties(5, 6)).toEqual([0, 0]);
  });

  test.each([PLAIN, INVERTED])('disturbs nothing while the motor stands: %j', async (options) => {
    const { events, stall, duties } = await open();
    const one = motor(options);
    one.forward(200);
    one.stop();
    await stall(() => one.start(200));
    expect(events).toEqual([]);
    expect(duties(5, 4)).toEqual([options === PLAIN ? 200 : 55, 255]);
    await stall();
    expect(events).toEqual(['disturbance']);
  });

  test('restores the direction and enable pins of a motor', async () => {
    const { events, stall, duties } = await open({ 4: 'low', 7: 'low' });
    motor({ pins: { pwm: 5, dir: 4, enable: 7 } }).forward(200);
    await stall();
    expect(duties(5, 4, 7)).toEqual([0, 255, 255]);
    expect(events).toEqual(['disturbance']);
  });

  test.each([
    ['ends the program if it does not write a listed pin again', false, ['disturbance', 'fatal']],
    ['lets the program continue if it writes that pin again', true, ['disturbance']],
  ])('%s', async (_, writes, expected) => {
    const { io, events, stall, duties } = await open({ 8: 'low' });
    io.digitalWrite(8, 1);
    await stall(() => writes && io.digitalWrite(8, 0));
    expect(events).toEqual(expected);
    expect(duties(8)).toEqual([0]);
  });
});

test('a trip from lost heartbeats is published, even if the motor was stopped meanwhile', async () => {
  const { arduino, events, run, duties } = await open();
  const one = motor(PLAIN);
  one.forward(200);
  arduino.hang();
  await run(700);
  arduino.hang(false);
  one.stop();
  await run(1000);
  expect(events).toEqual(['disturbance']);
  expect(duties(5)).toEqual([0]);
});
