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
import { type Nearest, SENSORS, validatePins } from './validate-pins.ts';

/** Validates a robot's or a pad's board. `nearest` suggests a correction for a misspelled name. */
export function validateBoard(value: unknown, nearest: Nearest): Issue[] {
  return [
    ...validatePins(value, nearest),
    ...validateSensors(value),
    ...validateDeadMan(value),
    ...validateShunts(value),
    ...VOLTAGE_ORDERS.flatMap((order) => validateOrder(value, ['battery'], order)),
    ...validateSensorVoltage(value),
    ...validateMotors(value),
    ...validateDriveLimits(value),
    ...validatePad(value),
  ];
}

/** An Arduino has no hwmon files, and a Raspberry Pi leaves its I2C bus to the kernel. */
function validateSensors(value: unknown): Issue[] {
  const model = valueAt(value, ['model']);
  if (!isModel(model)) return [];
  const [unsupported, supported] = isArduino(model) ? ['hwmon', 'ina219'] : ['ina219', 'hwmon'];
  const why = isArduino(model)
    ? 'hwmon is available only on a Raspberry Pi, not on an Arduino'
    : "a Raspberry Pi reads an INA219 through the kernel's hwmon driver";
  return SENSORS.filter((holder) => isPresent(value, [...holder, unsupported])).map((holder) => {
    const fix = `set ${holder.join('.')} to { ${supported}: {} }`;
    return { path: [...holder, unsupported], atKey: true, what: why, fix };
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

/** Voltage and current sensors at the same address are one device, with one shunt. */
function validateShunts(value: unknown): Issue[] {
  const volts = ['battery', 'volts', 'ina219'];
  const current = ['battery', 'current', 'ina219'];
  if (!isPresent(value, volts) || !isPresent(value, current)) return [];
  const of = (path: Path, key: string, absent: number) => numberAt(value, [...path, key], absent);
  const address = of(current, 'address', DEFAULTS.ina219Address);
  if (of(volts, 'address', DEFAULTS.ina219Address) !== address) return [];
  const ohms = of(current, 'shuntOhms', DEFAULTS.shuntOhms);
  const otherOhms = of(volts, 'shuntOhms', DEFAULTS.shuntOhms);
  if (ohms === null || otherOhms === null || ohms === otherOhms) return [];
  const what = `shuntOhms is ${ohms} here but ${otherOhms} in battery.volts, although both refer to the same INA219`;
  const fix = 'use the same value for both, or give each INA219 its own address';
  return [{ path: [...current, 'shuntOhms'], also: [[...volts, 'shuntOhms']], what, fix }];
}

/** A setting that must be less or greater than another, and the fix if it is not. */
type Order = readonly [key: string, relation: 'less' | 'greater', other: string, fix: string];

const VOLTAGE_ORDERS: readonly Order[] = [
  ['emptyVolts', 'less', 'fullVolts', "swap the values, or check the battery's datasheet"],
  [
    'workingVolts',
    'greater',
    'emptyVolts',
    'use the voltage of the whole battery, which the bench command calibrate work measures',
  ],
  [
    'lowestVolts',
    'less',
    'emptyVolts',
    'lower lowestVolts, or an empty battery will be reported as a sensor fault',
  ],
  [
    'highestVolts',
    'greater',
    'fullVolts',
    'raise highestVolts, or a full battery will be reported as a sensor fault',
  ],
];

/** Compares two settings below `parent`. An absent one has its default, if there is any. */
function validateOrder(value: unknown, parent: Path, [key, relation, other, fix]: Order): Issue[] {
  const number = (name: string) =>
    numberAt(value, [...parent, name], Reflect.get(DEFAULTS, name) ?? null);
  const [own, others] = [number(key), number(other)];
  if (own === null || others === null) return [];
  if (relation === 'less' ? own < others : own > others) return [];
  const what = `${key} (${own}) must be ${relation} than ${other} (${others})`;
  return [{ path: [...parent, key], also: [[...parent, other]], what, fix }];
}

/** A voltage above the sensor's rating would destroy it. */
function validateSensorVoltage(value: unknown): Issue[] {
  const fullVolts = numberAt(value, ['battery', 'fullVolts'], null);
  if (fullVolts === null) return [];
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
  const what = `a full battery would put ${rounded(fullVolts / ratio)} V on the pin, which is rated for at most ${reference} V`;
  const fix = `use a voltage divider with a ratio of at least ${rounded(fullVolts / reference)}`;
  return [{ path: [...divider, 'ratio'], also, what, fix }];
}

/** Rounds up to two decimals. */
function rounded(number: number): number {
  return Math.ceil(number * 100) / 100;
}

function* validateMotors(value: unknown): Generator<Issue> {
  const hasMotor = (side: string) => textAt(value, ['drive', side, 'direction']) !== null;
  for (const side of ['left', 'right']) {
    const path = ['drive', side];
    if (!hasMotor(side)) continue;
    if (isPresent(value, [...path, 'pwm']) || isPresent(value, [...path, 'brake'])) continue;
    const what = `the ${side} motor has neither a pwm pin nor a brake pin, so it could not be stopped`;
    const fix = "set brake to the pin for the motor driver's second direction input";
    yield { path, what, fix };
  }
  if (!hasMotor('left') || !hasMotor('right')) return;
  const without = ['left', 'right'].filter((side) => !isPresent(value, ['drive', side, 'pwm']));
  if (without.length === 1) {
    const what = `the ${without[0]} motor has no pwm pin but the other motor has one, so the robot would not drive straight`;
    yield { path: ['drive', without[0]!], what, fix: 'set pwm for both motors or for neither' };
  }
  const speed = numberAt(value, ['drive', 'speedPercent'], null);
  if (without.length === 2 && speed !== null && speed < 100) {
    const what = `motors without a pwm pin cannot run at ${speed} % speed`;
    yield { path: ['drive', 'speedPercent'], what, fix: 'remove speedPercent' };
  }
}

function* validateDriveLimits(value: unknown): Generator<Issue> {
  const fix = 'lower clearMs or raise leaveMs, which includes clearMs';
  yield* validateOrder(value, ['drive'], ['clearMs', 'less', 'leaveMs', fix]);
  yield* validateHasSensor(value, ['drive', 'limitAmps'], ['drive', 'current']);
  yield* validateSensorRange(value, ['drive', 'limitAmps'], DEFAULTS.limitAmps, [
    'drive',
    'current',
  ]);
}

function* validatePad(value: unknown): Generator<Issue> {
  yield* validateOrder(value, [], ['minAmps', 'less', 'maxAmps', 'lower minAmps or raise maxAmps']);
  const feedback = ['relay', 'feedback'];
  const settleMs = numberAt(value, ['relay', 'settleMs'], DEFAULTS.settleMs);
  const debounceMs = numberAt(value, [...feedback, 'debounceMs'], DEFAULTS.debounceMs);
  const isLate = settleMs !== null && debounceMs !== null && debounceMs >= settleMs;
  if (isPresent(value, feedback) && isLate) {
    const what = `settleMs (${settleMs}) must be greater than the feedback's debounceMs (${debounceMs})`;
    const fix = 'raise settleMs, or the feedback will always arrive too late';
    yield { path: ['relay', 'settleMs'], also: [[...feedback, 'debounceMs']], what, fix };
  }
  yield* validateHasSensor(value, ['minAmps'], ['current']);
  yield* validateHasSensor(value, ['maxAmps'], ['current']);
  yield* validateSensorRange(value, ['maxAmps'], DEFAULTS.maxAmps, ['current']);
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
  const what = `${name} (${amps}) must be within the sensor's range, which ends at ${Math.floor(max * 100) / 100} A`;
  const fix = `lower ${name}, or use a sensor with a larger range`;
  return [{ path: limit, also: [sensor], what, fix }];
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
