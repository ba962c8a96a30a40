/**
 * A chart with a table of its lines: the last value (or the one under the cursor), the minimum and
 * the maximum. The table is both the legend and the accessible alternative to the chart.
 */
import type { ComponentChildren } from 'preact';
import { useState } from 'preact/hooks';
import { formatWholeSeconds, missedMs } from '../../view/format.ts';
import type { Span } from '../../viewer/span.ts';
import { clockTime, dayAndTime, localOffsetMs } from '../../viewer/times.ts';
import { useSize } from '../../viewer/use-size.ts';
import { PlotCanvas } from './plot-canvas.tsx';
import type { Line, Plot } from './plots.ts';

export interface PlotCardProps {
  /** Null until the monitor has responded. */
  readonly plot: Plot | null;
  readonly title: string;
  readonly problem: string | null;
  readonly span: Span;
  readonly children?: ComponentChildren;
  onZoom(span: Span): void;
}

export function PlotCard({ plot, title, problem, span, children, onZoom }: PlotCardProps) {
  const [box, widthPx] = useSize<HTMLDivElement>();
  const [column, setColumn] = useState<number | null>(null);
  const known = plot?.lines.some(({ values }) => values.some((value) => value !== null)) ?? false;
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
          ) : known && widthPx > 0 ? (
            <PlotCanvas
              plot={plot}
              span={span}
              widthPx={widthPx}
              onZoom={onZoom}
              onCursor={setColumn}
            />
          ) : (
            <p class="ch-empty">No data in this range.</p>
          )}
        </div>
        {plot !== null && known && <Figures plot={plot} column={column} />}
      </div>
    </section>
  );
}

function Figures({ plot, column }: { readonly plot: Plot; readonly column: number | null }) {
  const atMs = column === null ? undefined : plot.atMs[column];
  const say = (value: number | null | undefined) =>
    value === null || value === undefined ? '–' : plot.format(value);
  const lastMs = plot.atMs.at(-1)!;
  const offsetMs = localOffsetMs(lastMs);
  return (
    <table class="ch-figures">
      <caption class="visually-hidden">
        {plot.title}, until {dayAndTime(lastMs, 'second', offsetMs)}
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
