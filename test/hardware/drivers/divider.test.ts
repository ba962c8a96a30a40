import { describe, expect, it } from 'vitest';
import type {
  AnalogCurrentBoard,
  DividerBoard,
  Ina219Board,
} from '../../../hardware/board/board.ts';
import { openBattery, openDivider } from '../../../hardware/drivers/battery.ts';
import { FakeClock } from '../../support/clock.ts';
import { FakeI2cIo } from '../fake-i2c.ts';
import { FakeIo } from '../fake-io.ts';

const DIVIDER: DividerBoard = { kind: 'divider', pin: 'A0', ratio: 3, referenceVolts: 5 };
const INA219: Ina219Board = { kind: 'ina219', address: 0x40, shuntOhms: 0.1 };
const ACS712: AnalogCurrentBoard = {
  kind: 'analog',
  pin: 'A1',
  zeroVolts: 2.5,
  voltsPerAmp: 0.185,
  referenceVolts: 5,
};

describe('voltage readings through a divider', () => {
  function open() {
    const time = new FakeClock();
    const io = new FakeIo();
    const sensor = openDivider({ io }, DIVIDER, { clock: time });
    const sample = async (volts: number, times = 1) => {
      for (let i = 0; i < times; i += 1) {
        await time.pass(19);
        io.setVolts(0, volts);
      }
    };
    return { time, io, sensor, sample };
  }

  it('are scaled to the battery voltage', async () => {
    const { sensor, sample, time } = open();
    await sample(2.5, 4);
    expect(sensor.volts()).toBeNull();
    await sample(2.5);
    expect(sensor.volts()!.volts).toBeCloseTo(7.5, 1);
    expect(sensor.volts()!.atMs).toBe(time.nowMs());
  });

  it('ignore a single spike', async () => {
    const { sensor, sample } = open();
    await sample(2.5, 5);
    await sample(0, 2);
    expect(sensor.volts()!.volts).toBeCloseTo(7.5, 1);
    await sample(2, 3);
    expect(sensor.volts()!.volts).toBeCloseTo(6, 1);
  });

  it('include each raw sample, so that noise in the lowest bit is visible', async () => {
    const { sensor, sample } = open();
    await sample(2.5, 5);
    const { raw, volts } = sensor.volts()!;
    await sample(2.505);
    expect(sensor.volts()!.volts).toBe(volts);
    expect(sensor.volts()!.raw).toBe(raw + 1);
  });

  it('keep their timestamp when no new sample arrives', async () => {
    const { sensor, sample, time } = open();
    await sample(2.5, 5);
    const { atMs } = sensor.volts()!;
    await time.pass(5000);
    expect(sensor.volts()!.atMs).toBe(atMs);
  });

  it('stop once the sensor is closed', async () => {
    const { io, sensor } = open();
    expect(io.listenerCount('analog-read-0')).toBe(1);
    sensor.close();
    expect(io.listenerCount('analog-read-0')).toBe(0);
  });
});

describe('the combined battery sensors', () => {
  function ports(time: FakeClock) {
    return { clock: time, makeTimer: time.makeTimer };
  }

  it('report no current without a current sensor', async () => {
    const time = new FakeClock();
    const io = new FakeIo();
    const sensor = openBattery({ io }, { volts: DIVIDER, current: null }, ports(time));
    expect(sensor.reading()).toBeNull();
    for (let i = 0; i < 5; i += 1) io.setVolts(0, 2.5);
    expect(sensor.reading()).toMatchObject({ amps: null });
    expect(sensor.reading()!.volts).toBeCloseTo(7.5, 1);
    sensor.close();
  });

  it('poll a shared chip once for both voltage and current', async () => {
    const time = new FakeClock();
    const io = new FakeI2cIo(time);
    io.registers.set(0x02, 1850 << 3);
    io.registers.set(0x01, 5000);
    const sensor = openBattery({ io }, { volts: INA219, current: INA219 }, ports(time));
    await time.pass(50);
    expect(io.written).toHaveLength(1);
    expect(sensor.reading()).toMatchObject({ volts: 7.4, amps: 0.5 });
    sensor.close();
    expect(time.pending).toBe(0);
  });

  it('poll two chips at separate addresses', async () => {
    const time = new FakeClock();
    const io = new FakeI2cIo(time);
    const other = { ...INA219, address: 0x41 };
    const sensor = openBattery({ io }, { volts: INA219, current: other }, ports(time));
    expect(io.written.map(({ address }) => address)).toEqual([0x40, 0x41]);
    await time.pass(50);
    sensor.close();
    expect(time.pending).toBe(0);
  });

  it('continue with only the voltage if the current sensor fails', async () => {
    const time = new FakeClock();
    const io = new FakeIo();
    const sensor = openBattery({ io }, { volts: DIVIDER, current: ACS712 }, ports(time));
    for (let i = 0; i < 5; i += 1) {
      io.setVolts(0, 2.5);
      io.setVolts(1, 2.5 + 0.185);
    }
    expect(sensor.reading()!.amps).toBeCloseTo(1, 1);
    expect(sensor.fault).toBeNull();
    for (let i = 0; i < 5; i += 1) io.setVolts(1, 0);
    expect(sensor.reading()!.amps).toBeNull();
    expect(sensor.reading()!.volts).toBeCloseTo(7.5, 1);
    expect(sensor.fault).toMatch(/A1.* 0 V/);
    sensor.close();
    expect(io.listenerCount('analog-read-0') + io.listenerCount('analog-read-1')).toBe(0);
  });

  it('report the driver’s error if there is no voltage reading', async () => {
    const time = new FakeClock();
    const io = new FakeI2cIo(time);
    io.absent = 'empty';
    const sensor = openBattery({ io }, { volts: INA219, current: INA219 }, ports(time));
    await time.pass(3000);
    expect(sensor.reading()).toBeNull();
    expect(sensor.fault).toMatch(/INA219.*0x40/);
    sensor.close();
  });
});
