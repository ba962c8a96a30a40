/**
 * Validates a board file beyond its schema: pins, and values or sensors that contradict each other
 * or the board model.
 *
 * The checks read the raw value and skip settings of the wrong type, so that their issues can be
 * reported together with the schema's.
 */

import { type Issue, type Path, valueAt } from '../../src/common/json.ts';
import { DEFAULTS } from './complete.ts';
import { isArduino, isModel, MODELS } from './pins.ts';
import { isPresent, numberAt, textAt } from './raw-values.ts';
import { type Nearest, validatePins } from './validate-pins.ts';

export type { Issue, Nearest };

/** Validates a robot's or a pad's board. `nearest` suggests a correction for a misspelled name. */
export function validateBoard(value: unknown, nearest: Nearest): Issue[] {
  return [
    ...validatePins(value, nearest),
    ...validateSensors(value),
    ...validateDeadMan(value),
    ...validateBattery(value),
    ...validateDrive(value),
    ...validatePad(value),
  ];
}

const SENSORS: readonly Path[] = [['battery', 'volts'], ['battery', 'current'], ['current']];

/** An Arduino has no hwmon files, and a Raspberry Pi leaves its I2C bus to the kernel. */
function validateSensors(value: unknown): Issue[] {
  const model = valueAt(value, ['model']);
  if (!isModel(model)) return [];
  const [unsupported, supported] = isArduino(model) ? ['hwmon', 'ina219'] : ['ina219', 'hwmon'];
  const why = isArduino(model)
    ? 'hwmon is available only on a Raspberry Pi, not on an Arduino'
    : "a Raspberry Pi reads an INA219 through the kernel's hwmon driver";
  return SENSORS.flatMap((holder) => {
    const path = [...holder, unsupported!];
    if (!isPresent(value, path)) return [];
    return [
      { path, atKey: true, what: why, fix: `set ${holder.join('.')} to { ${supported}: {} }` },
    ];
  });
}

function validateDeadMan(value: unknown): Issue[] {
  const model = valueAt(value, ['model']);
  if (!isModel(model) || isArduino(model)) return [];
  if (valueAt(value, ['board']) === 'robot' && !isPresent(value, ['deadMan'])) {
    const what = `a robot on ${MODELS[model].name} requires deadMan, because its motors keep running if Roost crashes`;
    const fix =
      'wire a dead-man timer and add deadMan: { pulse: { pin: GPIO23 } }, or accept the risk with deadMan: none';
    return [{ path: ['deadMan'], what, fix }];
  }
  const isWord = valueAt(value, ['deadMan']) === 'firmware';
  const path = isWord ? ['deadMan'] : ['deadMan', 'firmware'];
  if (!isPresent(value, path)) return [];
  const what = `${MODELS[model].name} cannot run Roost's Arduino firmware`;
  const fix = 'use { pulse: { pin: GPIO23 } }, and wire that pin to a dead-man timer';
  return [{ path, what, fix }];
}

/** The maximum bus voltage of an INA219 (SBOS448, section 1). */
const BUS_VOLTS = 26;

function validateBattery(value: unknown): Issue[] {
  return [...validateShunts(value), ...validateVoltageOrder(value)];
}

/** Voltage and current sensors at the same address are one device, with one shunt. */
function validateShunts(value: unknown): Issue[] {
  const [volts, current] = [
    ['battery', 'volts', 'ina219'],
    ['battery', 'current', 'ina219'],
  ] as const;
  if (!isPresent(value, volts) || !isPresent(value, current)) return [];
  const of = (path: Path, key: string, absent: number) => numberAt(value, [...path, key], absent);
  const address = of(current, 'address', DEFAULTS.ina219Address);
  if (of(volts, 'address', DEFAULTS.ina219Address) !== address) return [];
  const ohms = of(current, 'shuntOhms', DEFAULTS.shuntOhms);
  const otherOhms = of(volts, 'shuntOhms', DEFAULTS.shuntOhms);
  if (ohms === null || otherOhms === null || ohms === otherOhms) return [];
  return [
    {
      path: [...current, 'shuntOhms'],
      also: [[...volts, 'shuntOhms']],
      what: `shuntOhms is ${ohms} here but ${otherOhms} in battery.volts, although both refer to the same INA219`,
      fix: 'use the same value for both, or give each INA219 its own address',
    },
  ];
}

function validateVoltageOrder(value: unknown): Issue[] {
  const number = (key: string) => numberAt(value, ['battery', key], null);
  const [empty, full] = [number('emptyVolts'), number('fullVolts')];
  const [lowest, highest] = [number('lowestVolts'), number('highestVolts')];
  const issues: Issue[] = [];
  const refuse = (key: string, other: string, what: string, fix: string) =>
    issues.push({ path: ['battery', key], also: [['battery', other]], what, fix });
  if (empty !== null && full !== null && empty >= full) {
    const what = `emptyVolts (${empty}) must be less than fullVolts (${full})`;
    refuse('emptyVolts', 'fullVolts', what, "swap the values, or check the battery's datasheet");
  }
  const working = number('workingVolts');
  if (working !== null && empty !== null && working <= empty) {
    const what = `workingVolts (${working}) must be greater than emptyVolts (${empty})`;
    const fix =
      'use the voltage of the whole battery, which the bench command calibrate work measures';
    refuse('workingVolts', 'emptyVolts', what, fix);
  }
  if (lowest !== null && empty !== null && lowest >= empty) {
    const what = `lowestVolts (${lowest}) must be less than emptyVolts (${empty})`;
    refuse(
      'lowestVolts',
      'emptyVolts',
      what,
      'lower lowestVolts, or an empty battery will be reported as a sensor fault',
    );
  }
  if (highest !== null && full !== null && highest <= full) {
    const what = `highestVolts (${highest}) must be greater than fullVolts (${full})`;
    refuse(
      'highestVolts',
      'fullVolts',
      what,
      'raise highestVolts, or a full battery will be reported as a sensor fault',
    );
  }
  return full === null ? issues : [...issues, ...validateSensorVoltage(value, full)];
}

/** A voltage above the sensor's rating would destroy it. */
function validateSensorVoltage(value: unknown, fullVolts: number): Issue[] {
  const also = [['battery', 'fullVolts']];
  const ina219 = ['battery', 'volts', 'ina219'];
  if (isPresent(value, ina219) && fullVolts > BUS_VOLTS) {
    const what = `an INA219 is rated for at most ${BUS_VOLTS} V, but fullVolts is ${fullVolts}`;
    return [{ path: ina219, also, what, fix: 'measure this battery with a voltage divider' }];
  }
  const divider = ['battery', 'volts', 'divider'];
  const ratio = numberAt(value, [...divider, 'ratio'], null);
  const reference = numberAt(value, [...divider, 'referenceVolts'], DEFAULTS.referenceVolts);
  if (ratio === null || ratio < 1 || reference === null) return [];
  if (fullVolts <= ratio * reference) return [];
  const atPin = rounded(fullVolts / ratio);
  return [
    {
      path: [...divider, 'ratio'],
      also,
      what: `a full battery would put ${atPin} V on the pin, which is rated for at most ${reference} V`,
      fix: `use a voltage divider with a ratio of at least ${rounded(fullVolts / reference)}`,
    },
  ];
}

/** Rounds up to two decimals. */
function rounded(number: number): number {
  return Math.ceil(number * 100) / 100;
}

function validateDrive(value: unknown): Issue[] {
  return [...validateMotors(value), ...validateDriveLimits(value)];
}

function validateMotors(value: unknown): Issue[] {
  const pwm = (side: string) => textAt(value, ['drive', side, 'pwm']);
  const hasMotor = (side: string) => textAt(value, ['drive', side, 'direction']) !== null;
  const issues: Issue[] = [];
  for (const side of ['left', 'right']) {
    const path = ['drive', side];
    if (!hasMotor(side) || pwm(side) !== null) continue;
    if (isPresent(value, [...path, 'pwm']) || isPresent(value, [...path, 'brake'])) continue;
    const what = `the ${side} motor has neither a pwm pin nor a brake pin, so it could not be stopped`;
    issues.push({
      path,
      what,
      fix: "set brake to the pin for the motor driver's second direction input",
    });
  }
  if (!hasMotor('left') || !hasMotor('right')) return issues;
  const without = ['left', 'right'].filter((side) => !isPresent(value, ['drive', side, 'pwm']));
  if (without.length === 1) {
    const what = `the ${without[0]} motor has no pwm pin but the other motor has one, so the robot would not drive straight`;
    issues.push({
      path: ['drive', without[0]!],
      what,
      fix: 'set pwm for both motors or for neither',
    });
  }
  const speed = numberAt(value, ['drive', 'speedPercent'], null);
  if (without.length === 2 && speed !== null && speed < 100) {
    const what = `motors without a pwm pin cannot run at ${speed} % speed`;
    issues.push({ path: ['drive', 'speedPercent'], what, fix: 'remove speedPercent' });
  }
  return issues;
}

function validateDriveLimits(value: unknown): Issue[] {
  const leaveMs = numberAt(value, ['drive', 'leaveMs'], DEFAULTS.leaveMs);
  const clearMs = numberAt(value, ['drive', 'clearMs'], DEFAULTS.clearMs);
  const issues: Issue[] = [];
  if (leaveMs !== null && clearMs !== null && clearMs >= leaveMs) {
    issues.push({
      path: ['drive', 'clearMs'],
      also: [['drive', 'leaveMs']],
      what: `clearMs (${clearMs}) must be less than leaveMs (${leaveMs})`,
      fix: 'lower clearMs or raise leaveMs, which includes clearMs',
    });
  }
  return [
    ...issues,
    ...validateHasSensor(value, ['drive', 'limitAmps'], ['drive', 'current']),
    ...validateSensorRange(value, ['drive', 'limitAmps'], DEFAULTS.limitAmps, ['drive', 'current']),
  ];
}

function validatePad(value: unknown): Issue[] {
  const issues: Issue[] = [];
  const minAmps = numberAt(value, ['minAmps'], DEFAULTS.minAmps);
  const maxAmps = numberAt(value, ['maxAmps'], DEFAULTS.maxAmps);
  if (minAmps !== null && maxAmps !== null && minAmps >= maxAmps) {
    const what = `minAmps (${minAmps}) must be less than maxAmps (${maxAmps})`;
    const fix = 'lower minAmps or raise maxAmps';
    issues.push({ path: ['minAmps'], also: [['maxAmps']], what, fix });
  }
  const feedback = ['relay', 'feedback'];
  const settleMs = numberAt(value, ['relay', 'settleMs'], DEFAULTS.settleMs);
  const debounceMs = numberAt(value, [...feedback, 'debounceMs'], DEFAULTS.debounceMs);
  const isLate = settleMs !== null && debounceMs !== null && debounceMs >= settleMs;
  if (isPresent(value, feedback) && isLate) {
    issues.push({
      path: ['relay', 'settleMs'],
      also: [[...feedback, 'debounceMs']],
      what: `settleMs (${settleMs}) must be greater than the feedback's debounceMs (${debounceMs})`,
      fix: 'raise settleMs, or the feedback will always arrive too late',
    });
  }
  return [
    ...issues,
    ...validateHasSensor(value, ['minAmps'], ['current']),
    ...validateHasSensor(value, ['maxAmps'], ['current']),
    ...validateSensorRange(value, ['maxAmps'], DEFAULTS.maxAmps, ['current']),
  ];
}

/** Full scale across the shunt of an INA219 (SBOS448 table 4, PGA /8). */
const SHUNT_VOLTS = 0.32;

/** A limit without a sensor would only suggest a protection that does not exist. */
function validateHasSensor(value: unknown, limit: Path, sensor: Path): Issue[] {
  if (!isPresent(value, limit) || isPresent(value, sensor)) return [];
  const what = `${limit.join('.')} requires a current sensor`;
  return [{ path: limit, atKey: true, what, fix: `remove it, or add ${sensor.join('.')}` }];
}

/** A sensor that saturates below the limit could never trigger it. */
function validateSensorRange(value: unknown, limit: Path, absent: number, sensor: Path): Issue[] {
  const amps = numberAt(value, limit, absent);
  const max = maxSensorAmps(value, sensor);
  if (amps === null || max === null || amps < max) return [];
  const name = limit.at(-1);
  return [
    {
      path: limit,
      also: [sensor],
      what: `${name} (${amps}) must be within the sensor's range, which ends at ${Math.floor(max * 100) / 100} A`,
      fix: `lower ${name}, or use a sensor with a larger range`,
    },
  ];
}

function maxSensorAmps(value: unknown, sensor: Path): number | null {
  const ina219 = [...sensor, 'ina219'];
  if (isPresent(value, ina219)) {
    const ohms = numberAt(value, [...ina219, 'shuntOhms'], DEFAULTS.shuntOhms);
    return ohms === null || ohms <= 0 ? null : SHUNT_VOLTS / ohms;
  }
  const analog = [...sensor, 'analog'];
  if (!isPresent(value, analog)) return null;
  const zero = numberAt(value, [...analog, 'zeroVolts'], DEFAULTS.zeroVolts);
  const reference = numberAt(value, [...analog, 'referenceVolts'], DEFAULTS.referenceVolts);
  const perAmp = numberAt(value, [...analog, 'voltsPerAmp'], null);
  if (zero === null || reference === null || perAmp === null || perAmp === 0) return null;
  // The headroom in the direction in which a positive current moves the output.
  const room = perAmp > 0 ? reference - zero : zero;
  return Math.max(0, room) / Math.abs(perAmp);
}
