/**
 * A chart with a table of its lines: the last value (or the one under the cursor), the minimum and
 * the maximum. The table is both the legend and the accessible alternative to the chart.
 */

import type { ComponentChildren } from 'preact';
import { useEffect, useMemo, useRef, useState } from 'preact/hooks';
import uPlot from 'uplot';
import type { SeriesName } from '../../view/wire.ts';
import type { Span } from '../../viewer/span.ts';
import { clockTime, dayAndTime, localOffsetMs } from '../../viewer/times.ts';
import { theme } from '../theme.ts';
import type { Columns, Values } from './columns.ts';
import type { Line, Plot } from './plots.ts';
import { useSeries } from './use-series.ts';
import 'uplot/dist/uPlot.min.css';
import { formatWholeSeconds, missedMs } from '../../view/format.ts';
import { useSize } from '../../viewer/use-size.ts';

interface Props {
  /** Whether the list of members has arrived. */
  readonly known: boolean;
  readonly name: SeriesName;
  readonly members?: readonly string[];
  readonly following: boolean;
  readonly title: string;
  readonly span: Span;
  readonly children?: ComponentChildren;
  plotOf(columns: Columns): Plot;
  onZoom(span: Span): void;
}

export function PlotCard(props: Props) {
  const { known, name, members = [], following, title, span, children, plotOf } = props;
  const { columns, problem } = useSeries(name, known ? members : null, span, following);
  const plot = useMemo(() => columns && plotOf(columns), [columns]);
  const [box, widthPx] = useSize<HTMLDivElement>();
  const [column, setColumn] = useState<number | null>(null);
  const hasData = plot?.lines.some(({ values }) => values.some((value) => value !== null)) ?? false;
  const unseenMs = missedMs(plot?.gaps ?? [], span.fromMs, span.toMs);
  return (
    <section class="ch-card" aria-label={title}>
      <header>
        <h2>{title}</h2>
        {plot !== null && (
          <p class="ch-note">
            {plot.note}
            {unseenMs >= 1000 &&
              ` Shaded: ${formatWholeSeconds(unseenMs)} that the monitor missed.`}
          </p>
        )}
        {children}
      </header>
      {problem !== null && (
        <p class="tl-problem" role="alert">
          Failed to load the history: {problem}.
        </p>
      )}
      <div class="ch-both">
        <div class="ch-place" ref={box}>
          {plot === null ? (
            <p class="ch-empty">{problem === null ? 'Loading...' : ''}</p>
          ) : hasData && widthPx > 0 ? (
            <PlotCanvas {...props} plot={plot} widthPx={widthPx} onCursor={setColumn} />
          ) : (
            <p class="ch-empty">No data in this range.</p>
          )}
        </div>
        {plot !== null && hasData && <Figures title={title} plot={plot} column={column} />}
      </div>
    </section>
  );
}

interface FiguresProps extends Pick<CanvasProps, 'title' | 'plot'> {
  readonly column: number | null;
}

function Figures({ title, plot, column }: FiguresProps) {
  const atMs = column === null ? undefined : plot.atMs[column];
  const say = (value: number | null | undefined) =>
    value === null || value === undefined ? '–' : plot.format(value);
  const lastMs = plot.atMs.at(-1)!;
  const offsetMs = localOffsetMs(lastMs);
  return (
    <table class="ch-figures">
      <caption class="visually-hidden">
        {title}, until {dayAndTime(lastMs, 'second', offsetMs)}
      </caption>
      <thead>
        <tr>
          <th scope="col">Series</th>
          <th scope="col" class="numeric">
            {atMs === undefined ? 'Last' : clockTime(atMs, 'second', offsetMs)}
          </th>
          <th scope="col" class="numeric">
            Min
          </th>
          <th scope="col" class="numeric">
            Max
          </th>
        </tr>
      </thead>
      <tbody>
        {plot.lines.map((line) => {
          const { last, lowest, highest } = line.figures;
          return (
            <tr key={line.id}>
              <th scope="row">
                <Swatch line={line} /> {line.name}
              </th>
              <td class="numeric">{say(atMs === undefined ? last : line.values[column ?? 0])}</td>
              <td class="numeric">{say(lowest)}</td>
              <td class="numeric">{say(highest)}</td>
            </tr>
          );
        })}
      </tbody>
    </table>
  );
}

function Swatch({ line }: { readonly line: Line }) {
  return (
    <svg class="ch-swatch" width={22} height={8} aria-hidden="true">
      <line
        x1={0}
        x2={22}
        y1={4}
        y2={4}
        style={{ stroke: `var(--${line.colour})`, strokeDasharray: line.dash.join(' ') }}
      />
    </svg>
  );
}

// A uPlot chart, with a cursor and a drag-to-zoom that all charts share.
//
// New data or a new span updates the plot without rebuilding it. A canvas cannot use CSS variables,
// so colours are read from the style sheet whenever the theme changes.

interface CanvasProps extends Pick<Props, 'title' | 'span' | 'onZoom'> {
  readonly plot: Plot;
  readonly widthPx: number;
  /** Called with the column under the cursor, or null when the cursor leaves. */
  onCursor(column: number | null): void;
}

const HEIGHT_PX = 210;
const DAY_MS = 86_400_000;
const SYNC = 'roost-charts';

function PlotCanvas(props: CanvasProps) {
  const { title, plot, span, widthPx } = props;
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
  }, [shape, theme.value]);

  useEffect(() => drawing.current?.setSize({ width: widthPx, height: HEIGHT_PX }), [widthPx]);
  useEffect(() => drawing.current?.setData(dataOf(plot)), [plot, span]);

  const names = plot.lines.map(({ name }) => name).join(', ');
  return (
    <div
      class="ch-canvas"
      ref={container}
      role="img"
      aria-label={`${title}: ${names}; see the table`}
    />
  );
}

function dataOf({ atMs, lines }: Plot): uPlot.AlignedData {
  return [atMs as number[], ...lines.map(({ drawn }) => drawn as (number | null)[])];
}

function optionsOf(newest: { readonly current: CanvasProps }, element: Element): uPlot.Options {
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

function shadeGaps(self: uPlot, { plot, span }: CanvasProps, fill: string): void {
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
function zoomTo(self: uPlot, { onZoom }: CanvasProps): void {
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
