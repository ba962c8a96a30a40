/** RoostFirmata's servos, ultrasonic sensors and guarded I2C registers, in emulated time. */

import { describe, expect, it } from 'vitest';
import { attachSonar, Pca9685, PulseMeter } from './devices.ts';
import { ArduinoRig, HIGH, LOW, OUTPUT, PWM, SERVO, say } from './stage.ts';

describe('a servo', () => {
  const open = () => {
    const rig = new ArduinoRig();
    return { rig, meter: new PulseMeter(rig.arduino) };
  };

  it('gets no pulses until it is written, and then 50 per second', () => {
    const { rig, meter } = open();
    rig.send(say.mode(9, SERVO), say.mode(2, SERVO));
    rig.pass(100);
    expect(meter.widths.size).toBe(0);
    rig.send(say.duty(9, 1500), say.duty(2, 2000));
    rig.pass(1000);
    for (const [pin, us] of [['D9', 1500] as const, ['D2', 2000] as const]) {
      const widths = meter.widths.get(pin)!;
      expect(Math.abs(widths.length - 50)).toBeLessThanOrEqual(1);
      expect(Math.max(...widths.map((width) => Math.abs(width - us)))).toBeLessThan(15);
    }
  });

  it.each([
    [0, 1000],
    [90, 1500],
    [200, 2000],
    [600, 1000],
    [2400, 2000],
  ])('with a range of 1000 to 2000 µs takes %i as %i µs', (value, us) => {
    const { rig, meter } = open();
    rig.send(say.servo(9, 1000, 2000), say.duty(9, value));
    rig.pass(100);
    expect(Math.abs(meter.widthUs('D9') - us)).toBeLessThan(15);
  });

  it('that is guarded loses its pulses at a trip, without a shortened one', () => {
    for (let grantMs = 100; grantMs < 120; grantMs++) {
      const { rig, meter } = open();
      rig.send(say.arm(9, LOW, 500), say.mode(9, SERVO), say.grant(1, grantMs), say.duty(9, 2400));
      rig.pass(125);
      const widths = [...meter.widths.get('D9')!];
      rig.send(say.duty(9, 2000), say.grant(2, 500));
      rig.pass(60);
      expect(meter.widths.get('D9')).toEqual(widths);
      expect(Math.min(...widths)).toBeGreaterThan(2385);
      expect(rig.arduino.level('D9')).toBe('low');
    }
  });

  it('cannot take a pin whose safe level is high', () => {
    const { rig } = open();
    rig.send(say.arm(9, HIGH, 500), say.mode(9, SERVO));
    expect(rig.changes.map(({ level }) => level)).toEqual(['high']);
  });

  it('borrows the PWM of D9 and D10, and no other', () => {
    const { rig } = open();
    const duties = () => ['D9', 'D10', 'D11'].map((pin) => Math.round(255 * rig.arduino.duty(pin)));
    rig.send(...[9, 10, 11].map((pin) => say.mode(pin, PWM)));
    rig.send(say.duty(9, 100), say.duty(10, 200), say.duty(11, 100), say.mode(2, SERVO));
    expect(duties()).toEqual([0, 255, 100]);
    rig.send(say.mode(2, OUTPUT));
    expect(duties()).toEqual([100, 200, 100]);
  });
});

describe('ultrasonic sensors', () => {
  /** The pin and duration of each reply. */
  const echoes = ({ heard }: ArduinoRig) =>
    [
      ...Buffer.from(heard)
        .toString('hex')
        .matchAll(/f075(.{20})f7/g),
    ].map(([, hex]) => {
      const data = Buffer.from(hex!, 'hex');
      const bytes = [2, 4, 6, 8].map((at) => data[at]! | (data[at + 1]! << 7));
      return { pin: data[0], us: Buffer.from(bytes).readUInt32BE() };
    });

  it('measure their echoes in turn, on each port', () => {
    const rig = new ArduinoRig();
    const sensors = [
      [7, 'D7', 582] as const,
      [12, 'D12', 23_000] as const,
      [15, 'A1', 190_000] as const,
    ];
    for (const [, pin, us] of sensors) attachSonar(rig.arduino, pin, () => us);
    rig.send(...sensors.map(([pin]) => say.ping(pin)));
    rig.pass(300);
    expect(echoes(rig).map(({ pin }) => pin)).toEqual([7, 12, 15]);
    for (const [index, { us }] of echoes(rig).entries())
      expect(Math.abs(us - sensors[index]![2])).toBeLessThan(20);
  });

  it('report 0 if none is connected, and do not delay a trip', () => {
    const rig = new ArduinoRig();
    rig.send(say.arm(8, LOW, 500), say.grant(1, 50), say.level(8, HIGH), say.ping(7));
    rig.pass(50);
    expect(rig.arduino.level('D8')).toBe('low');
    rig.pass(250);
    expect(echoes(rig)).toEqual([{ pin: 7, us: 0 }]);
  });

  it('never pulse a guarded pin', () => {
    const rig = new ArduinoRig();
    rig.send(say.arm(8, LOW, 500), say.ping(8));
    rig.pass(300);
    expect(rig.changes.map(({ level }) => level)).toEqual(['low']);
  });
});

describe('a guarded channel of a PCA9685', () => {
  const ADDRESS = 0x60;
  const HALF = say.i2c(ADDRESS, 6 + 4 * 8, 0, 0, 0, 8);
  const running = () => {
    const [rig, chip] = [new ArduinoRig(), new Pca9685()];
    rig.arduino.attach(ADDRESS, chip);
    rig.send(say.armRegister(ADDRESS, 9 + 4 * 8, 0x10, 200), say.i2c(ADDRESS, 0, 0xa0));
    rig.send(say.i2c(ADDRESS, 6, 0, 0, 0, 4), say.grant(1, 200), HALF);
    expect(chip.duty(8)).toBe(0.5);
    return { rig, chip };
  };

  it.each<[string, (rig: ArduinoRig) => void, number]>([
    ['a trip', () => {}, 205],
    ['a grant of 0', (rig) => rig.send(say.grant(2, 0)), 2],
    ['a system reset', (rig) => rig.send(say.reset()), 2],
    ['a reset of the chip', (rig) => rig.arduino.reset(), 5],
    ['a hang of the firmware', (rig) => rig.arduino.hang(), 300],
  ])('is switched off by %s, and other channels are not', (_, strike, withinMs) => {
    const { rig, chip } = running();
    strike(rig);
    rig.pass(withinMs);
    expect([chip.duty(8), chip.duty(0)]).toEqual([0, 0.25]);
  });

  it('starts only during a grant', () => {
    const { rig, chip } = running();
    rig.pass(210);
    rig.send(HALF, say.grant(2, 200));
    expect(chip.duty(8)).toBe(0);
    rig.send(HALF);
    expect(chip.duty(8)).toBe(0.5);
  });

  it('is switched off as soon as a disturbed bus works again', () => {
    const { rig, chip } = running();
    rig.arduino.detach(ADDRESS);
    rig.pass(400);
    rig.arduino.attach(ADDRESS, chip);
    rig.pass(60);
    expect(chip.duty(8)).toBe(0);
  });

  it('is counted once in the state, and is forgotten at a reset', () => {
    const { rig } = running();
    rig.send(say.armRegister(ADDRESS, 9 + 4 * 8, 0x10, 200));
    expect(rig.state()).toMatchObject({ armed: true, pins: 1, timeoutMs: 200 });
    rig.arduino.reset();
    rig.pass(20);
    expect(rig.state()).toMatchObject({ armed: false, pins: 0 });
  });

  it('is unchanged by a write that has lost any one byte', () => {
    const { rig, chip } = running();
    const write = say.i2c(ADDRESS, 6 + 4 * 8, 0, 0, 0xff, 15);
    for (const lost of write.keys()) rig.send(say.grant(2, 200), write.toSpliced(lost, 1));
    expect([chip.duty(8), chip.duty(0)]).toEqual([0.5, 0.25]);
  });
});
