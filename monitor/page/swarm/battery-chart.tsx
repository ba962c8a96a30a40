/** One robot's battery level over time. Plain SVG, so that a panel needs no chart library. */
import type { SeriesAnswer } from '../../view/wire.ts';
import { figuresOf } from '../charts/columns.ts';
import { lookup } from '../lookup.ts';
import { moment } from '../times.ts';

const [LEFT, TOP, WIDTH, HEIGHT] = [42, 8, 354, 100];
/** Robots report about every 30 s, so a longer gap has no measurements. */
const GAP_MS = 105_000;
/** The monitor merges a range into at most this many points. */
const MAX_POINTS = 2000;

interface Level {
  readonly atMs: number;
  readonly level: number;
}

interface Props {
  readonly robot: string;
  readonly answer: SeriesAnswer;
  readonly lengthMs: number;
  readonly nowMs: number;
}

export function BatteryChart({ robot, answer, lengthMs, nowMs }: Props) {
  const points = levelsOf(answer, robot);
  if (points.length === 0)
    return <p class="muted">No battery levels were recorded in this range.</p>;
  // The axis starts with the data, so that a young history is not squeezed into a corner.
  const fromMs = points[0]!.atMs;
  const spanMs = Math.max(1, nowMs - fromMs, points.at(-1)!.atMs - fromMs);
  const y = (level: number) => TOP + (HEIGHT * (100 - level)) / 100;
  const spot = ({ atMs, level }: Level) =>
    `${(LEFT + (WIDTH * (atMs - fromMs)) / spanMs).toFixed(1)} ${y(level)}`;
  const { line, gaps } = batteryPaths(points, lengthMs, spot);
  const { lowest, highest } = figuresOf(points.map(({ level }) => level));
  return (
    <figure class="battery-chart">
      <svg viewBox="0 0 400 128" aria-hidden="true">
        {[0, 50, 100].map((level) => (
          <g key={level}>
            <path class="battery-grid" d={`M${LEFT} ${y(level)}h${WIDTH}`} />
            <text x={LEFT - 5} y={y(level) + 4} text-anchor="end">
              {level} %
            </text>
          </g>
        ))}
        <path class="battery-gaps" d={gaps} />
        <path class="battery-line" d={line} />
        <text x={LEFT} y={124}>
          {moment(fromMs, nowMs)}
        </text>
        <text x={LEFT + WIDTH} y={124} text-anchor="end">
          now
        </text>
      </svg>
      <figcaption>
        Battery level, plotted between {lowest} % and {highest} %.
        {gaps !== '' && ' Dotted lines bridge gaps in the data.'}
      </figcaption>
    </figure>
  );
}

export function levelsOf(answer: SeriesAnswer, robot: string): Level[] {
  const values = lookup(answer.series, robot) ?? [];
  return values.flatMap((level, at) => (level === null ? [] : [{ atMs: answer.atMs[at]!, level }]));
}

/** SVG paths through the measurements, and across the gaps between them. */
export function batteryPaths(
  points: readonly Level[],
  lengthMs: number,
  spot: (point: Level) => string,
): Record<'line' | 'gaps', string> {
  const gapMs = Math.max(GAP_MS, (3 * lengthMs) / MAX_POINTS);
  let [line, gaps] = ['', ''];
  for (const [at, point] of points.entries()) {
    const before = points[at - 1];
    const isGap = before !== undefined && point.atMs - before.atMs > gapMs;
    if (isGap) gaps += `M${spot(before)}L${spot(point)}`;
    // A line of no length is drawn as a dot.
    line += before === undefined || isGap ? `M${spot(point)}h0` : `L${spot(point)}`;
  }
  return { line, gaps };
}
