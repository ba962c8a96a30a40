/**
 * Validates the pins in a board file. It finds unknown pins, pins that lack a needed capability,
 * pins assigned twice, and pins that would switch something on while the board boots.
 */

import { type Issue, type Path, valueAt } from '../../src/common/json.ts';
import type { BoardModel, Pin } from './board.ts';
import { isModel, MODELS, type PinUse, pinsFor } from './pins.ts';
import { isPresent, textAt } from './raw-values.ts';

/** Returns the name that was probably meant, or null. */
export type Nearest = (name: string, names: readonly string[]) => string | null;

export function validatePins(value: unknown, nearest: Nearest): Issue[] {
  const model = valueAt(value, ['model']);
  const claims = claimsIn(value, isModel(model) ? model : null);
  const twice = [...validateUniquePins(claims)];
  if (!isModel(model)) return twice;
  const used = new Set(claims.map(({ pin }) => pin));
  const context: PinContext = { model, nearest, used };
  const unfit = pinSettings(value).flatMap((setting) => {
    const pin = textAt(value, setting.path);
    return pin === null || pin === '' ? [] : (validatePin(pin, setting, context) ?? []);
  });
  const reported = new Set(unfit.map(({ path }) => path.join()));
  const later = [...twice, ...validateBootLevels(value, context)];
  return [...unfit, ...later.filter(({ path }) => !reported.has(path.join()))];
}

interface PinContext {
  readonly model: BoardModel;
  readonly nearest: Nearest;
  readonly used: ReadonlySet<Pin>;
}

interface Claim {
  readonly pin: Pin;
  readonly path: Path;
  readonly isBus: boolean;
}

function claimsIn(value: unknown, model: BoardModel | null): Claim[] {
  const pins = pinSettings(value).flatMap(({ path }) => {
    const pin = textAt(value, path);
    return pin === null ? [] : [{ pin, path, isBus: false }];
  });
  if (model === null) return pins;
  const bus = busSettings(value).flatMap((path) =>
    MODELS[model].i2c.map((pin) => ({ pin, path, isBus: true })),
  );
  return [...bus, ...pins];
}

/** I2C devices share the bus pins. Every other use is exclusive. */
function* validateUniquePins(claims: readonly Claim[]): Generator<Issue> {
  for (const claim of claims) {
    const first = claims.find(({ pin }) => pin === claim.pin)!;
    if (first === claim || (first.isBus && claim.isBus)) continue;
    const user = `${first.path.join('.')} already uses${first.isBus ? ' for I2C' : ''}`;
    const what = `${claim.path.join('.')} is ${claim.pin}, which ${user}`;
    yield { path: claim.path, also: [first.path], what, fix: 'use a different pin for each' };
  }
}

function validatePin(pin: Pin, setting: PinSetting, context: PinContext): Issue | null {
  const { path, use } = setting;
  const { name, pins, range, taken } = MODELS[context.model];
  if (pinsFor(context.model, use).length === 0) return unsupportedUse(path, use);
  const is = `${path.join('.')} is ${pin}`;
  const duty = Object.hasOwn(taken, pin) ? taken[pin] : undefined;
  if (duty !== undefined) return { path, what: `${is}, ${duty}`, fix: freePins(use, context) };
  const kind = pins.get(pin);
  if (kind === undefined) {
    const near = context.nearest(pin, pinsFor(context.model, use));
    const fix = near === null ? `available pins: ${range}` : `did you mean '${near}'?`;
    return { path, what: `${is}, but ${name} has no such pin`, fix };
  }
  if (kind.uses.includes(use)) return null;
  return { path, what: `${is}, which ${CANNOT[use]}`, fix: freePins(use, context) };
}

const CANNOT: Readonly<Record<PinUse, string>> = {
  input: 'is only an analog input',
  'pull-up': 'is only an analog input',
  output: 'is only an analog input',
  pwm: 'does not support PWM',
  analog: 'is not an analog input',
};

function freePins(use: PinUse, { model, used }: PinContext): string {
  const free = pinsFor(model, use).filter((pin) => !used.has(pin));
  return free.length === 0
    ? 'all suitable pins are in use, so reassign one of them'
    : `use one of ${free.join(', ')}`;
}

/** A capability that no pin of the board has: a Raspberry Pi has only digital I/O. */
function unsupportedUse(path: Path, use: PinUse): Issue {
  if (use === 'pwm') {
    const what = 'PWM is not supported on the GPIO pins of a Raspberry Pi';
    const fix =
      "remove pwm, and set brake to the pin for the motor driver's second direction input";
    return { path, atKey: true, what, fix };
  }
  const sensor = path.slice(0, -1);
  const fix =
    path[0] === 'drive'
      ? 'remove drive.current'
      : `use an INA219, and set ${sensor.slice(0, -1).join('.')} to { hwmon: {} }`;
  return { path: sensor, atKey: true, what: 'a Raspberry Pi has no analog inputs', fix };
}

/** No output may be active between power-on and the start of the program. */
function* validateBootLevels(value: unknown, context: PinContext): Generator<Issue> {
  const { name, pins } = MODELS[context.model];
  const pulled = (path: Path) => pins.get(textAt(value, path) ?? '')?.atStart;
  const refusal = (path: Path, what: string, isRight: (pin: Pin) => boolean): Issue => {
    const free = pinsFor(context.model, 'output').filter(
      (pin) => isRight(pin) && !context.used.has(pin),
    );
    return { path, what, fix: `use one of ${free.join(', ')}` };
  };

  const relay = ['relay', 'pin'];
  const closing = valueAt(value, ['relay', 'closed']) === 'low' ? 'low' : 'high';
  const closes = [`pulled-${closing}`, 'driven'];
  if (closes.includes(pulled(relay) ?? '')) {
    const is = `relay.pin is ${textAt(value, relay)}`;
    const how = pulled(relay) === 'driven' ? 'toggles' : `is pulled ${closing}`;
    const what = `${is}, which ${how} while ${name} boots and would close the relay`;
    yield refusal(relay, what, (pin) => !closes.includes(pins.get(pin)!.atStart));
  }
  for (const side of ['left', 'right']) {
    const direction = ['drive', side, 'direction'];
    const brake = ['drive', side, 'brake'];
    const levels = [pulled(direction), pulled(brake)];
    // A motor with PWM stays off until it receives pulses.
    const isSwitched = textAt(value, ['drive', side, 'pwm']) === null;
    if (!isSwitched || levels.includes(undefined) || levels[0] === levels[1]) continue;
    const names = `${textAt(value, direction)} and ${textAt(value, brake)}`;
    const what = `${names} have different levels while ${name} boots, so the ${side} motor would run`;
    yield refusal(brake, what, (pin) => pins.get(pin)!.atStart === levels[0]);
  }
}

interface PinSetting {
  readonly path: Path;
  readonly use: PinUse;
}

/** Every setting that can name a pin, for a robot or a pad. A given file has only some of them. */
function pinSettings(value: unknown): PinSetting[] {
  const contact = (...path: string[]): PinSetting => {
    const closed = valueAt(value, [...path, 'closed']) ?? 'low';
    const isPulledUp = valueAt(value, [...path, 'pullUp']) ?? closed === 'low';
    return { path: [...path, 'pin'], use: isPulledUp === true ? 'pull-up' : 'input' };
  };
  const analog = (...path: string[]): PinSetting => ({ path: [...path, 'pin'], use: 'analog' });
  const output = (...path: string[]): PinSetting => ({ path, use: 'output' });
  const motor = (side: string): PinSetting[] => [
    { path: ['drive', side, 'pwm'], use: 'pwm' },
    output('drive', side, 'direction'),
    output('drive', side, 'brake'),
  ];
  return [
    analog('battery', 'volts', 'divider'),
    analog('battery', 'current', 'analog'),
    contact('dock'),
    ...motor('left'),
    ...motor('right'),
    analog('drive', 'current', 'analog'),
    output('relay', 'pin'),
    contact('relay', 'feedback'),
    contact('contact'),
    analog('current', 'analog'),
    output('led', 'pin'),
    output('deadMan', 'pulse', 'pin'),
  ];
}

/** The settings that can hold an INA219. */
export const SENSORS: readonly Path[] = [['battery', 'volts'], ['battery', 'current'], ['current']];

/** The settings in this file that name a device on the I2C bus. */
function busSettings(value: unknown): Path[] {
  const paths = SENSORS.flatMap((path) => ['ina219', 'hwmon'].map((key) => [...path, key]));
  return paths.filter((path) => isPresent(value, path));
}
