/**
 * The `calibrate` and `zero` commands. Each finds one number of the board file from a known
 * reference: a voltmeter reading, a full battery, or zero current.
 */

import type { Path } from '../../firmware/config/index.ts';
import type { AnalogCurrentBoard, CurrentBoard } from '../../hardware/board/board.ts';
import { calibratedRatio } from '../../hardware/drivers/battery-calibration.ts';
import { sum } from '../../src/common/sum.ts';
import { writeCalibration } from './board-file.ts';
import type { PadBench } from './boards/pad-bench.ts';
import type { RobotBench } from './boards/robot-bench.ts';
import { type BenchContext, confirm, DONE, failed, type Outcome, waitFor } from './context.ts';
import { formatAmps } from './rows.ts';

/** Readings are averaged over this time, because one ADC step is 15 mV of battery voltage. */
const LISTEN_MS = 2000;
const EVERY_MS = 50;
const MIN_READINGS = 10;
/** An ACS712's offset is some tens of millivolts. More means a wiring fault or a real current. */
const MAX_ZERO_SHIFT_VOLTS = 0.3;

const RATIO: Path = ['battery', 'volts', 'divider', 'ratio'];

export async function calibrate(
  context: BenchContext<RobotBench>,
  measured: number,
): Promise<Outcome> {
  const { bench, dialog } = context;
  const { volts } = bench.board.battery;
  if (volts.kind !== 'divider') {
    return failed(
      `calibrate applies only to a voltage divider, but this board measures the battery with ${volts.kind === 'ina219' ? 'an INA219' : 'a hwmon sensor'}`,
      'usage',
    );
  }
  dialog.print('measuring for 2 seconds with the motors off');
  bench.stop();
  const readVolts = await average(context, () => bench.readings().battery.volts);
  if (readVolts === null) return failed('no reading from the battery sensor', 'timeout');
  const result = calibratedRatio({ ratio: volts.ratio, readVolts, measuredVolts: measured });
  if (!result.ok) return failed(result.problem, 'usage');
  dialog.print(
    `board ${readVolts.toFixed(3)} V, voltmeter ${measured} V: ratio ${volts.ratio} -> ${result.ratio}`,
  );
  const refusal = await confirm(context, 'Save the new ratio to the board file?');
  if (refusal !== null) return refusal;
  for (const line of await writeCalibration(context.file, RATIO, result.ratio)) dialog.print(line);
  const { board } = bench;
  const divider = { ...volts, ratio: result.ratio };
  bench.changeBoard({ ...board, battery: { ...board.battery, volts: divider } });
  return DONE;
}

/** The driver ignores the voltage while Roost runs the motors, so they are no part of the work. */
export async function calibrateWork(context: BenchContext<RobotBench>): Promise<Outcome> {
  const { bench, dialog } = context;
  if (bench.board.battery.current !== null)
    return failed(
      'this board counts the charge with a current sensor, so it needs no workingVolts',
      'usage',
    );
  if (bench.readings().dock.closed)
    return failed('the robot is on a pad; charge it fully, and then take it off', 'usage');
  dialog.print(WORKING_VOLTS_START);
  const volts = await measureWorkingVolts({
    read: () => bench.readings().battery.volts,
    wait: (ms) => waitFor(context, () => false, ms).then(() => !context.isStopped()),
  });
  if (volts === 'canceled') return failed('stopped before the end of the measurement', 'timeout');
  if (volts === 'no-reading') return failed('no reading from the battery sensor', 'timeout');
  dialog.print(`add this line under battery in the board file: workingVolts: ${volts}`);
  return DONE;
}

/** The charger's lift fades within the first minutes. The median of the rest ignores load peaks. */
const MEASUREMENT = { seconds: 300, lastSeconds: 120, minReadings: 30 } as const;

export const WORKING_VOLTS_START =
  'measuring for 5 minutes; the robot must come straight from a full charge, and do its usual work';

interface VoltageSource {
  /** Null without a reading. */
  read(): number | null;
  /** Resolves to false if the operator has canceled the measurement. */
  wait(ms: number): Promise<boolean>;
}

/** Measures `workingVolts`: the voltage that a battery shows at work, shortly after a full charge. */
export async function measureWorkingVolts({
  read,
  wait,
}: VoltageSource): Promise<number | 'canceled' | 'no-reading'> {
  const readings: (number | null)[] = [];
  while (readings.length < MEASUREMENT.seconds) {
    if (!(await wait(1000))) return 'canceled';
    readings.push(read());
  }
  const last = readings.slice(-MEASUREMENT.lastSeconds).filter((volts) => volts !== null);
  if (last.length < MEASUREMENT.minReadings) return 'no-reading';
  return Number(last.sort((a, b) => a - b)[last.length >> 1]!.toFixed(2));
}

interface ZeroTarget {
  readonly sensor: CurrentBoard | null;
  readonly path: Path;
  amps(): number | null;
  /** Switches off the load, so that no current flows. */
  rest(): void;
  changed(sensor: AnalogCurrentBoard): void;
}

export async function zero(context: BenchContext): Promise<Outcome> {
  const { bench, dialog } = context;
  const of = bench.role === 'robot' ? zeroOfMotors(bench) : zeroOfPad(bench);
  const { sensor } = of;
  if (sensor?.kind !== 'analog') {
    const why =
      sensor === null ? 'this board has no current sensor' : 'an INA219 needs no zero calibration';
    return failed(`nothing to calibrate: ${why}`, 'usage');
  }
  of.rest();
  dialog.print('measuring for 2 seconds with all outputs off');
  const amps = await average(context, of.amps);
  if (amps === null) return failed('no reading from the current sensor', 'timeout');
  const shiftVolts = amps * sensor.voltsPerAmp;
  if (Math.abs(shiftVolts) > MAX_ZERO_SHIFT_VOLTS) {
    return failed(
      `the sensor reads ${formatAmps(amps)} with no load, and an offset of ${shiftVolts.toFixed(2)} V is too large to calibrate; ` +
        'check that no current is flowing and that the sensor matches the board file',
      'usage',
    );
  }
  const zeroVolts = Number((sensor.zeroVolts + shiftVolts).toFixed(4));
  dialog.print(
    `the sensor reads ${formatAmps(amps)} with no load: zeroVolts ${sensor.zeroVolts} -> ${zeroVolts}`,
  );
  const refusal = await confirm(context, 'Save the new zero point to the board file?');
  if (refusal !== null) return refusal;
  for (const line of await writeCalibration(context.file, of.path, zeroVolts)) dialog.print(line);
  of.changed({ ...sensor, zeroVolts });
  return DONE;
}

function zeroOfMotors(bench: RobotBench): ZeroTarget {
  return {
    sensor: bench.board.drive.current,
    path: ['drive', 'current', 'analog', 'zeroVolts'],
    amps: () => bench.readings().draw?.amps ?? null,
    rest: () => bench.stop(),
    changed: (current) =>
      bench.changeBoard({ ...bench.board, drive: { ...bench.board.drive, current } }),
  };
}

function zeroOfPad(bench: PadBench): ZeroTarget {
  return {
    sensor: bench.board.current,
    path: ['current', 'analog', 'zeroVolts'],
    amps: () => bench.readings().current?.amps ?? null,
    rest: () => bench.openRelay(),
    changed: (current) => bench.changeBoard({ ...bench.board, current }),
  };
}

/** Returns null if there were too few readings, or after a stop. */
async function average(context: BenchContext, read: () => number | null): Promise<number | null> {
  // Let the switching transient settle first.
  await waitFor(context, () => false, LISTEN_MS / 4);
  const values: number[] = [];
  for (let passedMs = 0; passedMs < LISTEN_MS && !context.isStopped(); passedMs += EVERY_MS) {
    await waitFor(context, () => false, EVERY_MS);
    const value = read();
    if (value !== null) values.push(value);
  }
  if (context.isStopped() || values.length < MIN_READINGS) return null;
  return sum(values) / values.length;
}
