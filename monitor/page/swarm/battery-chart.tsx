/** One robot's battery level over time. Plain SVG, so that a panel needs no chart library. */
import type { SeriesAnswer } from '../../view/wire.ts';
import { figuresOf, joiner } from '../charts/columns.ts';
import { lookup } from '../lookup.ts';
import { moment } from '../times.ts';

const [LEFT, TOP, WIDTH, HEIGHT] = [42, 8, 354, 100];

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
  const line = batteryPath(points, joiner(answer, lengthMs), spot);
  const { lowest, highest } = figuresOf(answer, robot);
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
        {line.lastIndexOf('M') > 0 && ' The line is broken where nothing was recorded.'}
      </figcaption>
    </figure>
  );
}

export function levelsOf(answer: SeriesAnswer, robot: string): Level[] {
  const values = lookup(answer.series, robot) ?? [];
  return values.flatMap((level, at) => (level === null ? [] : [{ atMs: answer.atMs[at]!, level }]));
}

/** An SVG path through the measurements, which ends wherever the history has a gap. */
export function batteryPath(
  points: readonly Level[],
  joins: (fromMs: number, toMs: number) => boolean,
  spot: (point: Level) => string,
): string {
  const parts = points.map((point, at) =>
    // A line of no length is drawn as a dot.
    at > 0 && joins(points[at - 1]!.atMs, point.atMs) ? `L${spot(point)}` : `M${spot(point)}h0`,
  );
  return parts.join('');
}
