/** Finds the unit of a time that is a number: by a setting, by its name, or by the working time. */
import { sum } from '../../src/common/sum.ts';
import { DAY_S } from './cells.ts';
import type { Columns } from './columns.ts';
import { type BatteryLog, LogError, TIME_UNITS, type TimeUnit } from './log.ts';
import { highest, median, quantile, shareOf } from './series.ts';
import { duration } from './texts.ts';
import { HOUR_S, stepsOf, type TimeKind, type Values } from './values.ts';

export interface Clock {
  readonly unitS: number;
  readonly kind: TimeKind;
}

/** Reads the log with a clock. Throws LogError. */
type Reader = (clock: Clock) => BatteryLog;

/** Whether a full battery can last this long, if the log counts `unit`. */
type Fit = (workS: number, counter: Counter, unit: TimeUnit) => boolean;

/** A column of times, in its own unit. */
interface Counter {
  readonly columns: Columns;
  readonly middle: number;
  /** The range of the values, the sum of all steps, and that sum without gaps or jumps. */
  readonly span: number;
  readonly total: number;
  readonly length: number;
  readonly step: number;
  readonly isRegular: boolean;
}

const UNITS: Readonly<Record<TimeUnit, { seconds: number; name: string; words: RegExp }>> = {
  ns: { seconds: 1e-9, name: 'nanoseconds', words: / (ns|nanos(ec(ond)?s?)?|(?<!secs? )nsecs?) / },
  us: {
    seconds: 1e-6,
    name: 'microseconds',
    words: / ([uµμ]s|micros(ec(ond)?s?)?|(?<!secs? )usecs?) /,
  },
  ms: { seconds: 1e-3, name: 'milliseconds', words: / (ms|msecs?|millis(ec(ond)?s?)?) / },
  s: { seconds: 1, name: 'seconds', words: / (s|sec(ond)?s?) / },
  min: { seconds: 60, name: 'minutes', words: / (m|min(ute)?[sn]?) / },
  h: { seconds: HOUR_S, name: 'hours', words: / (h|hrs?|hours?) / },
  d: { seconds: DAY_S, name: 'days', words: / (d|days?) / },
};
const GUESSED_UNITS = ['s', 'ms', 'us', 'ns'] as const;
export const SPECIFY_UNIT = `specify the time unit with timeUnit=UNIT (${TIME_UNITS.join(', ')})`;

/** Only one of the guessed units gives a working time in this range. */
const LIKELY_WORK_S = { min: 900, max: 900_000 };
/** A working time outside this range could also be a real one in the next unit. */
const USUAL_WORK_S = { min: 180, max: 2 * DAY_S };
const MAX_DOUBTFUL_WORK_S = 100 * DAY_S;
const MAX_WORK_S = 2 * 365 * DAY_S;
const DEEP_POINTS = 60;
const SPARSE_STEP_S = 20;
const LONG_LOG_S = 30 * DAY_S;
const MAX_DATED_LOG_S = 3 * 365 * DAY_S;

/** Throws LogError if the working time is implausible, unless the unit is `given`. */
export function readWithClock(
  { times, columns }: Values,
  given: TimeUnit | undefined,
  read: Reader,
): BatteryLog {
  if (times.kind !== 'counter') return read({ unitS: 1, kind: times.kind });
  const counter = counterOf(times.values, columns);
  const named =
    given ?? TIME_UNITS.find((one) => UNITS[one].words.test(` ${columns.time.words.join(' ')} `));
  const unix = (named ? [named] : GUESSED_UNITS).find((one) => isUnixTime(counter, one));
  const unit = named ?? unix ?? (isSpreadsheetDate(counter) ? 'd' : null);
  if (unit === null) return readGuessing(counter, read);
  const log = read({
    unitS: UNITS[unit].seconds,
    kind: named && !unix ? 'elapsed' : 'dated',
  });
  if (given) return log;
  const workS = workSecondsOf(log);
  if (!isPossible(workS, counter, unit)) throw implausible(counter, unit, workS);
  const isCertain = (named ?? unix) && isUsual(workS);
  return isCertain ? log : withAssumption(log, counter, unit);
}

/** Starts with the coarsest unit in which the log is not both long and sparse. */
function readGuessing(counter: Counter, read: Reader): BatteryLog {
  const isSparse = (unit: TimeUnit) =>
    stepIn(counter, unit) >= SPARSE_STEP_S && isLong(counter, unit);
  const at = GUESSED_UNITS.findIndex((unit) => unit === 'ns' || !isSparse(unit));
  const [coarser, first, finer] = [-1, 0, 1].map((offset) => GUESSED_UNITS[at + offset]);
  let refusal: LogError | undefined;
  let firstLog: BatteryLog | undefined;
  const readFirst: Reader = (clock) => (firstLog ??= read(clock));
  const attempt = (unit: TimeUnit | undefined, fits: Fit): BatteryLog | undefined => {
    try {
      return unit && readIf(fits, counter, unit, unit === first ? readFirst : read);
    } catch (error) {
      if (!(error instanceof LogError)) throw error;
      refusal ??= error;
      return undefined;
    }
  };
  const log = attempt(first, isLikely) ?? attempt(finer, isLikely) ?? attempt(first, isPossible);
  // In too fine a unit, months of cycles look like noise on at most one shallow discharge.
  const mayBeLong = (stepS: number) =>
    log ? depthIn(log) < DEEP_POINTS && isClockInterval(stepS) : stepS <= HOUR_S;
  if (coarser && mayBeLong(stepIn(counter, coarser))) {
    const long = attempt(coarser, isLikely);
    const isDoubtful = log !== undefined || suggestsFinerUnit(counter, coarser);
    if (long && (!isDoubtful || depthIn(long) >= DEEP_POINTS)) return long;
  }
  if (log) return log;
  throw refusal;
}

function readIf(fits: Fit, counter: Counter, unit: TimeUnit, read: Reader): BatteryLog {
  const unitS = UNITS[unit].seconds;
  // A log that seems this short may count minutes or hours. One of a few rows has another error.
  const totalS = counter.total * unitS;
  if (totalS < LIKELY_WORK_S.min && counter.total >= 3 * counter.step)
    throw implausible(counter, unit, totalS, 'the log');
  const log = read({ unitS, kind: 'elapsed' });
  const workS = workSecondsOf(log);
  if (workS < LIKELY_WORK_S.min || !fits(workS, counter, unit))
    throw implausible(counter, unit, workS);
  return withAssumption(log, counter, unit);
}

function isLikely(workS: number, counter: Counter, unit: TimeUnit): boolean {
  if (suggestsFinerUnit(counter, unit)) return workS <= USUAL_WORK_S.max;
  const stepS = stepIn(counter, unit);
  const isLoggerInterval = stepS <= SPARSE_STEP_S || isClockInterval(stepS);
  return workS <= LIKELY_WORK_S.max || (isLoggerInterval && !isLong(counter, unit));
}

/** A battery may really last for weeks, so a doubt alone only adds a warning. */
function isPossible(workS: number, counter: Counter, unit: TimeUnit): boolean {
  if (hasMicrosecondNames(counter, unit)) return workS <= USUAL_WORK_S.max;
  return workS <= (suggestsFinerUnit(counter, unit) ? MAX_DOUBTFUL_WORK_S : MAX_WORK_S);
}

function counterOf(values: readonly number[], columns: Columns): Counter {
  const steps = stepsOf(values).map(Math.abs);
  const step = median(steps);
  return {
    columns,
    middle: median(values),
    span: quantile(values, 0.99) - quantile(values, 0.01),
    total: sum(steps),
    length: step * steps.length,
    step,
    isRegular: shareOf(steps, (one) => isNear(one, step)) > 0.5,
  };
}

/** Half an hour after boot, microseconds look like a Unix time too, but one that covers decades. */
function isUnixTime({ middle, length }: Counter, unit: TimeUnit): boolean {
  const { seconds } = UNITS[unit];
  return middle * seconds > 9e8 && middle * seconds < 5e9 && length * seconds < MAX_DATED_LOG_S;
}

function isSpreadsheetDate({ middle, step, length }: Counter): boolean {
  return middle > 36_000 && middle < 70_000 && step < 0.05 && length * DAY_S < MAX_DATED_LOG_S;
}

/** Loggers write every 100 or 5,000 milliseconds, but not every 100 or 5,000 seconds. */
function suggestsFinerUnit(counter: Counter, unit: TimeUnit): boolean {
  if (hasMicrosecondNames(counter, unit)) return true;
  const stepS = stepIn(counter, unit);
  const isRound = [stepS, 2 * stepS].some((value) => isNear(value, Number(value.toPrecision(1))));
  return counter.isRegular && isRound && stepS > 48 && !isClockInterval(stepS);
}

/** The columns are those of PX4, which counts from its boot. */
function hasMicrosecondNames(counter: Counter, unit: TimeUnit): boolean {
  const { time, reading, voltage = reading } = counter.columns;
  const isPx4 = time.name === 'timestamp' && voltage.name === 'voltage_v';
  return isPx4 && unit === 'ms' && !isUnixTime(counter, unit);
}

/** The intervals of slow loggers. */
function isClockInterval(stepS: number): boolean {
  return [0.5, 1, 1.5, 2, 3, 5, 10, 15, 20, 30, 60, 120, 240, 360, 720, 1440].some((minutes) =>
    isNear(stepS, 60 * minutes),
  );
}

const stepIn = ({ step }: Counter, unit: TimeUnit): number => step * UNITS[unit].seconds;
const isLong = ({ span }: Counter, unit: TimeUnit): boolean =>
  span * UNITS[unit].seconds > LONG_LOG_S;
const isNear = (value: number, other: number): boolean => Math.abs(value / other - 1) < 0.03;
const isUsual = (workS: number): boolean => workS >= USUAL_WORK_S.min && workS <= USUAL_WORK_S.max;

function workSecondsOf({ recording }: BatteryLog): number {
  return highest(recording.discharges.map((curve) => curve.at(-1)![0]));
}

/** The points of the deepest discharge. */
function depthIn({ summary }: BatteryLog): number {
  return highest(summary.parts.map(({ fromPercent, toPercent }) => fromPercent - toPercent));
}

function withAssumption(log: BatteryLog, { columns }: Counter, unit: TimeUnit): BatteryLog {
  const workS = workSecondsOf(log);
  const doubt = `, although a full battery then lasts ${duration(workS)}; if it does not, ${SPECIFY_UNIT}`;
  const text = `${columns.time.label} counts ${UNITS[unit].name} (timeUnit=${unit})${isUsual(workS) ? '' : doubt}`;
  return { ...log, summary: { ...log.summary, assumed: [text, ...log.summary.assumed] } };
}

function implausible(
  { columns }: Counter,
  unit: TimeUnit,
  seconds: number,
  what = 'a full battery',
): LogError {
  return new LogError(
    'ambiguous-unit',
    `if ${columns.time.label} counts ${UNITS[unit].name}, ${what} lasts ${duration(seconds)}, which is unlikely`,
    SPECIFY_UNIT,
  );
}
