import { describe, expect, it, onTestFinished } from 'vitest';
import type { DriveBoard, MotorBoard } from '../../../hardware/board/board.ts';
import { guardedMotorPins, openDrive, openMotor } from '../../../hardware/drivers/drive.ts';
import { disposeBoard, makeBoard } from '../../../hardware/link/johnny-five-board.ts';
import { FakeIo } from '../fake-io.ts';

const PULSED: MotorBoard = { pwm: 'D5', direction: 'D4', brake: null, reversed: false };
const BOTH: MotorBoard = { pwm: 'D5', direction: 'D4', brake: 'D3', reversed: false };
const SWITCHED: MotorBoard = { pwm: null, direction: 'D4', brake: 'D3', reversed: false };

async function board() {
  const io = new FakeIo();
  const { promise, resolve, reject } = Promise.withResolvers<void>();
  const made = makeBoard(io, () => resolve(), reject);
  onTestFinished(() => disposeBoard(made));
  await promise;
  return { io, live: { board: made, io } };
}

async function open(settings: MotorBoard, percent = 60) {
  const { io, live } = await board();
  const turn = openMotor(live, settings);
  const motor = {
    forward: () => turn('forward', percent),
    backward: () => turn('backward', percent),
    off: () => turn('off', percent),
  };
  return { io, motor };
}

describe('a motor with a PWM pin', () => {
  it('turns forward and backward at its speed, and stops', async () => {
    const { motor, io } = await open(PULSED);
    expect([io.duty(5), io.level(4)]).toEqual([0, 'high']);
    motor.forward();
    expect([io.duty(5), io.level(4)]).toEqual([0.6, 'high']);
    motor.backward();
    expect([io.duty(5), io.level(4)]).toEqual([0.6, 'low']);
    motor.off();
    expect(io.duty(5)).toBe(0);
  });

  it.each([1, 5, 11, 100])('turns at %i percent too', async (percent) => {
    const { motor, io } = await open(PULSED, percent);
    motor.forward();
    expect(io.duty(5)).toBeCloseTo(percent / 100, 2);
    expect(io.duty(5)).toBeGreaterThan(0);
  });

  it('stands still while its direction changes', async () => {
    const { motor, io } = await open(PULSED);
    motor.forward();
    let dutyAtChange: number | null = null;
    io.onPin = (pin) => {
      if (pin === 4) dutyAtChange = io.duty(5);
    };
    motor.backward();
    expect(dutyAtChange).toBe(0);
  });

  it('drives a second direction pin as the complement of the first', async () => {
    const { motor, io } = await open(BOTH);
    motor.forward();
    expect([io.level(4), io.level(3), io.duty(5)]).toEqual(['high', 'low', 0.6]);
    motor.backward();
    expect([io.level(4), io.level(3), io.duty(5)]).toEqual(['low', 'high', 0.6]);
    motor.off();
    expect(io.duty(5)).toBe(0);
  });

  it('turns the opposite way if it is mounted in reverse', async () => {
    const { motor, io } = await open({ ...PULSED, reversed: true });
    motor.forward();
    expect([io.duty(5), io.level(4)]).toEqual([0.6, 'low']);
    motor.backward();
    expect([io.duty(5), io.level(4)]).toEqual([0.6, 'high']);
  });

  it('rewrites its pins on every command, since their actual state may differ', async () => {
    const { motor, io } = await open(PULSED);
    motor.off();
    io.writes.length = 0;
    motor.off();
    expect(io.writes).toContainEqual({ pin: 5, value: 0 });
    motor.forward();
    io.writes.length = 0;
    motor.forward();
    expect(io.writes).toContainEqual({ pin: 5, value: 153 });
  });
});

describe('a motor without PWM', () => {
  it('turns forward, backward, and stops', async () => {
    const { motor, io } = await open(SWITCHED);
    const pins = () => [io.level(4), io.level(3)];
    expect(pins()).toEqual(['low', 'low']);
    motor.forward();
    expect(pins()).toEqual(['high', 'low']);
    motor.backward();
    expect(pins()).toEqual(['low', 'high']);
    motor.off();
    expect(pins()).toEqual(['low', 'low']);
  });

  it('never has both pins high, even briefly', async () => {
    const { motor, io } = await open(SWITCHED);
    let bothHigh = false;
    io.onPin = () => {
      bothHigh ||= io.level(4) === 'high' && io.level(3) === 'high';
    };
    for (const act of [motor.forward, motor.backward, motor.forward, motor.off, motor.backward]) {
      act();
    }
    expect(bothHigh).toBe(false);
  });

  it('needs both pins', async () => {
    const { live } = await board();
    expect(() => openMotor(live, { ...SWITCHED, brake: null })).toThrowErrorMatchingInlineSnapshot(
      `[Error: the motor at D4 has no pwm pin, so it requires a brake pin to stop]`,
    );
  });
});

describe('both motors', () => {
  const drive: DriveBoard = {
    left: PULSED,
    right: { pwm: 'D6', direction: 'D7', brake: null, reversed: true },
    speedPercent: 50,
    approachMs: 15_000,
    leaveMs: 800,
    clearMs: 200,
    current: null,
    limitAmps: 2,
  };

  it('drive in the same direction, according to how each is mounted', async () => {
    const { io, live } = await board();
    const motors = openDrive(live, drive);
    expect([io.duty(5), io.duty(6)]).toEqual([0, 0]);
    motors.set('forward');
    expect([io.level(4), io.level(7)]).toEqual(['high', 'low']);
    expect([io.duty(5), io.duty(6)]).toEqual([128 / 255, 128 / 255]);
    motors.set('backward');
    expect([io.level(4), io.level(7)]).toEqual(['low', 'high']);
    motors.set('off');
    expect([io.duty(5), io.duty(6)]).toEqual([0, 0]);
  });

  it('have the pins that power them guarded by the dead-man switch', () => {
    expect(guardedMotorPins(drive)).toEqual([
      { pin: 'D5', safe: 'low' },
      { pin: 'D6', safe: 'low' },
    ]);
    expect(guardedMotorPins({ ...drive, left: SWITCHED })).toEqual([
      { pin: 'D4', safe: 'low' },
      { pin: 'D3', safe: 'low' },
      { pin: 'D6', safe: 'low' },
    ]);
  });
});
