/** Reads the value of one report key, in the forms that programs really write. */

import { isObject } from '../../src/common/json.ts';
import * as shape from '../../src/common/shape.ts';
import type { DockState, StepReport } from '../../src/roles/index.ts';
import { describe, truncateText } from './report-text.ts';

/** With `fix`, the field is invalid, and `value` is the part of it that is still usable, if any. */
export type Rule<Value> = (value: unknown) => {
  readonly value?: Value;
  readonly fix?: string;
  readonly isMeasured?: boolean;
};

/** Meters to the right and up, on the map of the pads. */
export type Spot = readonly [x: number, y: number];

const DOCK_STATES: readonly DockState[] = ['away', 'approaching', 'docked', 'leaving'];
/** Longer than any trip or docking. A larger value was given in another unit. */
const MAX_MS = 24 * 3_600_000;
/** Gauges overshoot by a few points. Values further out, and -1, are error codes. */
const PERCENT = { min: -5, max: 110, errorCode: -1 };
const DECIMAL = /^[+-]?(?:\d+(?:\.\d*)?|\.\d+)(?:e[+-]?\d+)?$/i;

export const place: Rule<DockState> = (value) => {
  const word = typeof value === 'string' ? value.trim().toLowerCase() : '';
  const state = DOCK_STATES.find((one) => one === word);
  if (state) return { value: state };
  const fix = `use one of these strings: ${DOCK_STATES.join(', ')}`;
  // No other robot may be sent to a pad that this one is probably on.
  return /^(?:dock|charging)$/.test(word) ? { value: 'docked', fix } : { fix };
};

export const pad: Rule<string | null> = (value) => {
  if (value === null || value === '' || value === false) return { value: null };
  return { value: typeof value === 'string' ? value : describe(value) };
};

export const battery: Rule<number> = (value) => {
  const percent = toPercent(value);
  if (isBetween(percent, PERCENT.min, PERCENT.max) && percent !== PERCENT.errorCode)
    return { value: Math.min(100, Math.max(0, percent)) };
  const fix = 'check the gauge, and report a percentage (0 to 100), or null if there is no gauge';
  return { fix, isMeasured: typeof value === 'number' };
};

export const flag: Rule<boolean> = (value) => {
  const word = typeof value === 'object' ? '' : String(value).trim().toLowerCase();
  if (word === 'true' || word === '1') return { value: true };
  if (word === 'false' || word === '0') return { value: false };
  return { fix: 'use true, false or null', isMeasured: Number.isNaN(value) };
};

/** Any value that does not clearly mean "no problem" counts as a problem. */
export const problem =
  (what: string): Rule<string | null> =>
  (value) => {
    const text = typeof value === 'string' ? value : describe(value);
    if (/^(?:|0|false|null|none|\[\]|\{\})$/i.test(text.trim())) return { value: null };
    if (value === true) return { value: `the program reports ${what}` };
    const isText = typeof value === 'string';
    return { value: truncateText(isText ? text : `the program reports ${what}: ${text}`) };
  };

export const leaveMs: Rule<number> = (value) =>
  isBetween(toNumber(value), 1, MAX_MS)
    ? { value: toNumber(value) }
    : { fix: 'use milliseconds, for example 4000', isMeasured: isNotFinite(value) };

export const reachMs: Rule<Readonly<Record<string, number>>> = (value) => {
  const fix = 'use the travel time to each pad in milliseconds, for example {"p1":20000}';
  if (!isObject(value)) return { fix };
  // A planner returns null or infinity for a pad that it has no path to.
  const given = Object.entries(value).filter(([, ms]) => ms !== null && !isNotFinite(ms));
  const valid = given
    .map(([id, ms]) => [id, toNumber(ms)] as const)
    .filter(([, ms]) => isBetween(ms, 0, MAX_MS));
  return { value: Object.fromEntries(valid), ...(valid.length < given.length && { fix }) };
};

export const at: Rule<Spot> = (value) => {
  const given: unknown[] = Array.isArray(value) ? value : [];
  const spot = given.map(toNumber);
  if (spot.length === 2 && spot.every((metres) => isBetween(metres, -1e6, 1e6)))
    return { value: [spot[0]!, spot[1]!] };
  const fix = 'use [x,y] map coordinates in meters, for example [3.5,1.2]';
  return { fix, isMeasured: given.some(isNotFinite) };
};

export const activity: Rule<'idle' | 'busy' | null> = (value) => {
  const word = typeof value === 'string' ? value.trim().toLowerCase() : null;
  if (word === 'idle' || word === 'busy') return { value: word };
  if (word === '') return { value: null };
  return { fix: 'use "idle", "busy" or null' };
};

export const oneOf =
  <Word extends string>(words: readonly Word[]): Rule<Word> =>
  (value) => {
    const word = typeof value === 'string' ? value.trim().toLowerCase() : '';
    const known = words.find((one) => one === word);
    if (known) return { value: known };
    return { fix: `use ${words.map((one) => `"${one}"`).join(', ')} or null` };
  };

export const need: Rule<number | null> = (value) => {
  const percent = toPercent(value);
  if (percent === 0 || isBetween(percent, 1, 100)) return { value: percent || null };
  return { fix: 'use a percentage from 1 to 100 (60, not 0.6), or null' };
};

export const volts: Rule<number> = (value) =>
  isBetween(toNumber(value), 0, 1000)
    ? { value: toNumber(value) }
    : { fix: 'use volts, for example 7.62, or null' };

const STEP_REPORT = shape.fields<StepReport>({
  step: shape.WHOLE,
  result: shape.orNull(shape.fields({ failure: shape.orNull(shape.TEXT), tookMs: shape.DURATION })),
  names: shape.fields({ dock: shape.TEXT, undock: shape.TEXT, docked: shape.orNull(shape.TEXT) }),
  contacts: shape.orNull(shape.FLAG),
  trustsContacts: shape.FLAG,
  lane: shape.oneOf('untried', 'proven', null),
  inLane: shape.orNull(shape.FLAG),
  setbacks: shape.WHOLE,
  exception: shape.maybe(
    shape.fields({ count: shape.WHOLE, text: shape.TEXT, isDefect: shape.FLAG }),
  ),
});

export const stepReport: Rule<StepReport> = (given) => {
  const value = STEP_REPORT.read(given);
  return value ? { value } : { fix: "install the Python module of this robot's version of Roost" };
};

export const orNull =
  <Value>(rule: Rule<Value>): Rule<Value | null> =>
  (value) =>
    value === null ? { value } : rule(value);

function toNumber(value: unknown): number {
  if (typeof value === 'number') return value;
  return typeof value === 'string' && DECIMAL.test(value.trim()) ? Number(value) : Number.NaN;
}

function toPercent(value: unknown): number {
  return toNumber(typeof value === 'string' ? value.trim().replace(/%$/, '') : value);
}

function isNotFinite(value: unknown): boolean {
  if (typeof value === 'number') return !Number.isFinite(value);
  return typeof value === 'string' && /^[+-]?(?:nan|inf)/i.test(value);
}

function isBetween(value: number, min: number, max: number): boolean {
  return value >= min && value <= max;
}
