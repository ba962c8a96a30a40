/**
 * A uPlot chart, with a cursor and a drag-to-zoom that all charts share.
 *
 * New data or a new span updates the plot without rebuilding it. A canvas cannot use CSS variables,
 * so colours are read from the style sheet whenever the theme changes.
 */

import { useEffect, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import { theme } from '../theme.ts';
import 'uplot/dist/uPlot.min.css';
import type { Span } from '../../viewer/span.ts';
import { clockTime, localOffsetMs } from '../../viewer/times.ts';
import type { Values } from './columns.ts';
import type { Plot } from './plots.ts';

interface Props {
  readonly plot: Plot;
  readonly span: Span;
  readonly widthPx: number;
  onZoom(span: Span): void;
  /** Called with the column under the cursor, or null when the cursor leaves. */
  onCursor(column: number | null): void;
}

const HEIGHT_PX = 210;
const DAY_MS = 86_400_000;
const SYNC = 'roost-charts';

export function PlotCanvas(props: Props) {
  const { plot, span, widthPx } = props;
  const container = useRef<HTMLDivElement>(null);
  const drawing = useRef<uPlot | null>(null);
  const newest = useRef(props);
  newest.current = props;
  const shape = plot.lines.map(({ id, colour }) => `${id}:${colour}`).join(' ');

  useEffect(() => {
    const { current } = container;
    if (current === null) return;
    const made = new uPlot(optionsOf(newest, current), dataOf(newest.current.plot), current);
    drawing.current = made;
    return () => {
      drawing.current = null;
      made.destroy();
    };
    // The width is handled by the next effect.
  }, [plot.id, shape, theme.value]);

  useEffect(() => drawing.current?.setSize({ width: widthPx, height: HEIGHT_PX }), [widthPx]);
  useEffect(() => drawing.current?.setData(dataOf(plot)), [plot, span]);

  const names = plot.lines.map(({ name }) => name).join(', ');
  return (
    <div
      class="ch-canvas"
      ref={container}
      role="img"
      aria-label={`${plot.title}: ${names}; see the table`}
    />
  );
}

function dataOf({ atMs, lines }: Plot): uPlot.AlignedData {
  return [atMs as number[], ...lines.map(({ drawn }) => drawn as (number | null)[])];
}

function optionsOf(newest: { readonly current: Props }, element: Element): uPlot.Options {
  const { plot, widthPx } = newest.current;
  const style = getComputedStyle(element);
  const colour = (name: string) => style.getPropertyValue(`--${name}`).trim() || '#888888';
  const faint = (name: string) => `${colour(name)}40`;
  const axis = {
    stroke: colour('muted'),
    font: `11px ${style.fontFamily}`,
    grid: { stroke: colour('line'), width: 1 },
    ticks: { stroke: colour('line'), width: 1, size: 4 },
  };
  return {
    width: widthPx,
    height: HEIGHT_PX,
    ms: 1,
    padding: [8, 10, 0, 0],
    legend: { show: false },
    scales: {
      x: { range: () => [newest.current.span.fromMs, newest.current.span.toMs] },
      y: { range: (_, _min, max) => [0, newest.current.plot.yMax ?? roomFor(max)] },
    },
    axes: [
      {
        ...axis,
        size: 28,
        space: 90,
        values: (_, splits) => timeLabels(splits, newest.current.span),
      },
      {
        ...axis,
        size: 76,
        ...(plot.steps !== null && { incrs: [...plot.steps] }),
        values: (_, splits) => splits.map((value) => newest.current.plot.format(value)),
      },
    ],
    series: [
      {},
      ...plot.lines.map(({ name, colour: variable, dash }, index) => ({
        label: name,
        // The lowest layer is filled down to zero.
        ...(plot.areas.some(([upper, lower]) => upper === index && lower < 0) && {
          fill: faint(variable),
        }),
        stroke: colour(variable),
        width: 1.8,
        dash: [...dash],
        points: { show: false, size: 4, fill: colour(variable), filter: lonePoints },
      })),
    ],
    bands: plot.areas
      .filter(([, lower]) => lower >= 0)
      .map(([upper, lower]) => ({
        // Series 0 is the time.
        series: [upper + 1, lower + 1],
        fill: faint(plot.lines[upper]!.colour),
      })),
    cursor: {
      sync: { key: SYNC },
      // A selection does not rescale this chart directly: all charts get the new span.
      drag: { x: true, y: false, setScale: false },
      points: { size: 7 },
    },
    hooks: {
      drawClear: [(self) => shadeGaps(self, newest.current, faint('muted'))],
      setSelect: [(self) => zoomTo(self, newest.current)],
      setCursor: [(self) => newest.current.onCursor(self.cursor.idx ?? null)],
    },
  };
}

function shadeGaps(self: uPlot, { plot, span }: Props, fill: string): void {
  const { ctx, bbox } = self;
  const x = (atMs: number) =>
    self.valToPos(Math.min(span.toMs, Math.max(span.fromMs, atMs)), 'x', true);
  ctx.save();
  ctx.fillStyle = fill;
  for (const { fromMs, untilMs } of plot.gaps)
    ctx.fillRect(x(fromMs), bbox.top, x(untilMs ?? span.toMs) - x(fromMs), bbox.height);
  ctx.restore();
}

/** The columns of the values that no line reaches, which would otherwise be invisible. */
function lonePoints({ data }: uPlot, series: number): number[] | null {
  const values = [...(data[series] as Values).entries()].filter(([, value]) => value !== undefined);
  const lone = values.filter(
    ([, value], at) => value !== null && values[at - 1]?.[1] == null && values[at + 1]?.[1] == null,
  );
  return lone.length === 0 ? null : lone.map(([column]) => column);
}

/** Ignores selections of a few pixels, which are clicks. */
function zoomTo(self: uPlot, { onZoom }: Props): void {
  const { left, width } = self.select;
  if (width < 6) return;
  const fromMs = self.posToVal(left, 'x');
  const toMs = self.posToVal(left + width, 'x');
  self.setSelect({ left: 0, top: 0, width: 0, height: 0 }, false);
  onZoom({ fromMs, toMs });
}

function roomFor(max: number | null): number {
  return max === null || max <= 0 ? 1 : max * 1.08;
}

function timeLabels(splits: readonly number[], span: Span): string[] {
  const offsetMs = localOffsetMs(span.toMs);
  const stepMs = (splits[1] ?? 0) - (splits[0] ?? 0);
  return splits.map((atMs) => {
    const midnight = (atMs + offsetMs) % DAY_MS === 0;
    if (midnight) return clockTime(atMs, 'day', offsetMs);
    return clockTime(atMs, stepMs < 60_000 ? 'second' : 'minute', offsetMs);
  });
}
