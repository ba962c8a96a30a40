/** Axes shared by all panels of a chart, so that the panels are comparable. */
import { scaleLinear, scaleLog } from 'd3-scale';

interface Axis {
  /** Maps a value to its position in the range. */
  readonly position: (value: number) => number;
  readonly ticks: readonly number[];
}

/** `time` is logarithmic in milliseconds, with ticks at familiar durations. */
export type Scale = 'linear' | 'log' | 'time';

type Range = readonly [from: number, to: number];

/** Leading digits of log ticks. The sparsest set that gives two ticks is used. */
const LEADING = ['1', '13', '125'];
const FEWEST_TICKS = 2;
const [SECOND_MS, MINUTE_MS, HOUR_MS] = [1000, 60_000, 3_600_000];
/** Likewise for durations: 1 and 10 of each unit, or also some values in between. */
const KNOWN_TIMES = [
  [1, 10],
  [1, 2, 5, 10, 20, 30],
].map((counts) => [
  ...[1, 10, 100].flatMap((ms) => (counts.includes(2) ? [ms, 2 * ms, 5 * ms] : [ms])),
  ...[SECOND_MS, MINUTE_MS, HOUR_MS].flatMap((unitMs) => counts.map((count) => count * unitMs)),
]);
/** The margin beyond the extreme values, as a factor. */
const ROOM = 1.25;
/** The minimum ratio that an axis spans, so that nearly equal values look flat. */
const DECADE = 10;

export function axisOf(scale: Scale, values: readonly number[], range: Range): Axis {
  if (scale === 'linear') {
    const linear = scaleLinear([0, Math.max(...values)], range).nice(2);
    return { position: linear, ticks: linear.ticks(2) };
  }
  const positive = values.filter((value) => value > 0);
  if (positive.length === 0) return { position: () => range[0], ticks: [] };
  const spread = Math.max(...positive) / Math.min(...positive);
  const room = Math.max(ROOM, Math.sqrt(DECADE / spread));
  const [min, max] = [Math.min(...positive) / room, Math.max(...positive) * room];
  const log = scaleLog([min, max], range);
  const decades = LEADING.map((digits) =>
    log.ticks().filter((tick) => digits.includes(tick.toExponential()[0]!)),
  );
  const times = KNOWN_TIMES.map((known) => known.filter((ms) => ms >= min && ms <= max));
  const ticks = scale === 'time' ? [...times, ...decades] : decades;
  return {
    // Zero is drawn at the bottom of the axis.
    position: (value) => log(Math.max(value, min)),
    ticks: ticks.find(({ length }) => length >= FEWEST_TICKS) ?? ticks.at(-1)!,
  };
}
