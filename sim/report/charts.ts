/** The charts of a zone's history and of a battery log. */

import { MINUTES_PER_DAY, WEEKDAYS } from '../../src/roles/charging/index.ts';
import type { BatteryLog } from '../battery-log/log.ts';
import { highest, lowest } from '../battery-log/series.ts';
import { formatExactDuration } from '../faults/duration.ts';
import type { PadHistory, Point, RobotHistory, Spans, ZoneHistory } from '../history/history.ts';
import {
  axisSvg,
  chartSvg,
  curve,
  dot,
  levelLine,
  scaleLabel,
  type Tick,
  WIDTH,
  xOf,
} from './plot.ts';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
const ROUNDING = 1e-6;
const MAX_TICKS = 6;
const TICK_STEPS_MS = [
  ...[1, 2, 5, 10, 20, 50, 100, 200, 500],
  ...[1, 2, 5, 10, 20, 30].flatMap((count) => [count * 1000, count * MINUTE_MS]),
  ...[1, 2, 3, 4, 6, 12].map((count) => count * HOUR_MS),
  ...[1, 2, 7, 14, 28, 91, 364].map((count) => count * DAY_MS),
].sort((a, b) => a - b);

class TimeChart {
  private readonly endMs: number;
  private readonly startMinute: number | null;
  private readonly ticks: readonly Tick[];

  /** With `startMinute`, the minute of the week at the start, the axis shows the time of day. */
  constructor(endMs: number, startMinute: number | null) {
    this.endMs = endMs;
    this.startMinute = startMinute;
    const stepMs = TICK_STEPS_MS.find((ms) => endMs / ms <= MAX_TICKS) ?? endMs;
    const ticksMs = Array.from({ length: Math.floor(endMs / stepMs) + 1 }, (_, i) => i * stepMs);
    this.ticks = ticksMs.map((atMs) => [atMs / endMs, this.timeText(atMs)]);
  }

  /** A time axis. A `brief` one fits a small chart. */
  axis(brief = false): string {
    const every = brief ? Math.ceil(this.ticks.length / 3) : 1;
    return axisSvg(this.ticks.filter((_, index) => index % every === 0));
  }

  chart(name: string, label: string, shapes: readonly string[], overlay: string): string {
    return chartSvg(name, label, this.ticks, shapes, overlay);
  }

  curve(points: readonly Point[]): string {
    const spots = points.map(([atMs, level]) => [atMs / this.endMs, level] as const);
    return curve('curve', spots);
  }

  bands(name: string, spans: Spans): string {
    const boxes = spans.map(([fromMs, toMs]) => {
      const width = this.x(toMs) - this.x(fromMs);
      return width === 0 ? '' : `M${this.x(fromMs)} 0h${width}v100h-${width}z`;
    });
    return spans.length === 0 ? '' : `<path class="${name}" d="${boxes.join('')}"/>`;
  }

  x(atMs: number): number {
    return xOf(atMs / this.endMs);
  }

  private timeText(atMs: number): string {
    if (this.startMinute === null) {
      const isDays = this.endMs > 3 * DAY_MS && atMs % DAY_MS === 0;
      if (atMs === 0) return '0';
      if (isDays) return `${atMs / DAY_MS} d`;
      return formatExactDuration(atMs).replace(/[a-z]+/, (unit) =>
        unit === 'm' ? ' min' : ` ${unit}`,
      );
    }
    const minute = Math.floor(this.startMinute + atMs / MINUTE_MS);
    const day = WEEKDAYS[Math.floor(minute / MINUTES_PER_DAY) % WEEKDAYS.length]!;
    const parts = [Math.floor(minute / 60) % 24, minute % 60];
    const time = parts.map((part) => String(part).padStart(2, '0')).join(':');
    // On a phone there is room for the day or the time, but not for both.
    const isDay = this.endMs > 3 * DAY_MS || (this.endMs > DAY_MS && time === '00:00');
    return isDay ? day[0]!.toUpperCase() + day.slice(1) : time;
  }
}

export class Charts extends TimeChart {
  private readonly history: ZoneHistory;

  constructor(history: ZoneHistory, startMinute: number | null) {
    super(history.endMs, startMinute);
    this.history = history;
  }

  /** One robot's battery, with its levels, charges, waits and incidents. */
  battery(robot: RobotHistory, label: string): string {
    const shapes = [
      this.bands('window', this.history.windows),
      this.bands('charging', robot.charging),
      this.bands('waiting', robot.stopped),
      levelLines(robot.levels),
      this.curve(robot.battery),
    ];
    return this.chart('battery', label, shapes, levelLabels(robot.levels) + this.marks(robot));
  }

  /** All robots in one chart. Levels are marked only if all robots share them. */
  batteries(label: string): string {
    const { robots, windows } = this.history;
    const { levels } = robots[0]!;
    const isShared = new Set(robots.map((robot) => JSON.stringify(robot.levels))).size === 1;
    const shapes = [
      this.bands('window', windows),
      ...robots.map(({ battery }) => this.curve(battery)),
      isShared ? levelLines(levels) : '',
    ];
    const labels = isShared ? levelLabels(levels) : scaleLabel(100, '100') + scaleLabel(0, '0');
    const marks = robots.map((robot) => this.marks(robot)).join('');
    return this.chart('battery all', label, shapes, labels + marks);
  }

  pad({ charging, reserved }: PadHistory, label: string): string {
    const shapes = [this.bands('reserved', reserved), this.bands('docked', charging)];
    return this.chart('lane', label, shapes, '');
  }

  queue(label: string): string {
    const { intervalMs, means } = this.history.queue;
    const top = Math.max(1, Math.ceil(Math.max(...means) - ROUNDING));
    const heights = means.map((mean) => Math.round((100 * mean) / top));
    const steps = heights.map((height, interval) =>
      height === (heights[interval - 1] ?? 0)
        ? ''
        : `H${this.x(interval * intervalMs)}V${100 - height}`,
    );
    const area = `<path class="queued" d="M0 100${steps.join('')}H${WIDTH}V100z"/>`;
    return this.chart('queue', label, [area], scaleLabel(100, String(top)) + scaleLabel(0, '0'));
  }

  private marks({ interruptions, emptyAtMs }: RobotHistory): string {
    const mark = (name: string, [atMs, level]: Point): string =>
      dot(name, [atMs / this.history.endMs, level]);
    return [
      ...interruptions.map((point) => mark('interrupted', point)),
      ...emptyAtMs.map((atMs) => mark('empty', [atMs, 0])),
    ].join('');
  }
}

/** The readings of a log over its charges and discharges, a lane of those in use, and the axis. */
export function logChart({ summary, samples }: BatteryLog, label: string): string {
  const { durationMs, parts, pack } = summary;
  const plot = new TimeChart(durationMs, null);
  const readings = samples.map(({ reading }) => reading);
  const [low, high] = [Math.floor(5 * lowest(readings)) / 5, Math.ceil(5 * highest(readings)) / 5];
  const y = (reading: number): string => ((100 * (high - reading)) / (high - low)).toFixed(1);
  // Drawing the extremes of each column keeps the load peaks of a long log visible.
  const columns = [...Map.groupBy(samples, ({ seconds }) => plot.x(1000 * seconds))].map(
    ([x, column], at) => {
      const values = column.map(({ reading }) => reading);
      const heights = new Set([highest(values), lowest(values)].map(y));
      return `${at === 0 || column[0]!.followsGap ? 'M' : 'L'}${x} ${[...heights].join('V')}`;
    },
  );
  const bands = (name: string, test: (part: (typeof parts)[number]) => boolean): string =>
    plot.bands(
      name,
      parts.filter(test).map(({ fromMs, toMs }) => [fromMs, toMs]),
    );
  const shapes = [
    bands('charging', ({ kind }) => kind === 'charge'),
    bands('window', ({ kind }) => kind === 'discharge'),
    `<path class="curve" d="${columns.join('')}"/>`,
  ];
  const scale = [0, 50, 100].map((level) =>
    scaleLabel(level, (low + (level * (high - low)) / 100).toFixed(pack ? 1 : 0)),
  );
  return (
    plot.chart('logged', label, shapes, scale.join('')) +
    plot.chart('lane', 'Used in the simulation', [bands('reserved', ({ isUsed }) => isUsed)], '') +
    plot.axis()
  );
}

function levelsOf(levels: RobotHistory['levels']): [name: string, level: number][] {
  return Object.entries(levels).filter((entry): entry is [string, number] => entry[1] !== null);
}

function levelLines(levels: RobotHistory['levels']): string {
  return levelsOf(levels)
    .map(([name, level]) => levelLine(`level ${name}`, level))
    .join('');
}

/** In percent. A level that is closer than this to the one above it gets no label. */
const LABEL_GAP = 13;

function levelLabels(levels: RobotHistory['levels']): string {
  const sorted = levelsOf(levels).sort(([, a], [, b]) => b - a);
  let previous = Number.POSITIVE_INFINITY;
  const labels = sorted.map(([, level]) => {
    if (previous - level < LABEL_GAP) return '';
    previous = level;
    return scaleLabel(level, String(level));
  });
  return labels.join('');
}
