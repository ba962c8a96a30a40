/**
 * The trace viewer: lanes of intervals, one line per member with frames as arrows between them, and
 * a text transcript.
 *
 * The monitor's page uses it for the monitor's history, and simulator reports for a whole run. The
 * parent component owns the view state and may clamp it.
 */

import { useCallback, useMemo, useRef, useState } from 'preact/hooks';
import { type Action, applyAction, selectedLine, selectLine, type ViewState } from './actions.ts';
import { Canvas, type DrawContext, type Surface } from './canvas.tsx';
import { Diagram } from './diagram.tsx';
import { AXIS_PX, drawAxis, drawOverview, OVERVIEW_PX } from './draw-time.ts';
import { filterLabel } from './filter-labels.ts';
import { DEFAULT_FILTER, FilteredModel } from './filtered-model.ts';
import { Filters } from './filters.tsx';
import { GROUPS } from './kinds.ts';
import { MARKERS } from './markers.ts';
import type { Model } from './model.ts';
import type { ModelIndex } from './model-index.ts';
import { lengthOf, middleOf, panSpan, type Span } from './span.ts';
import { tint, useTheme } from './theme.ts';
import { spanText } from './times.ts';
import { Transcript } from './transcript.tsx';
import { useSize } from './use-size.ts';

interface Props {
  readonly data: ModelIndex;
  /** The full time range that can be viewed. */
  readonly whole: Span;
  readonly look: ViewState;
  onLook(look: ViewState): void;
}

export function Viewer({ data, whole, look, onLook }: Props) {
  const { view } = look;
  const { wrongs, offsetMs, known, sorts } = data.model;
  const theme = useTheme();
  const [choice, setChoice] = useState(DEFAULT_FILTER);
  const shown = useMemo(() => new FilteredModel(data, choice), [data, choice]);
  const [stretch, widthPx] = useSize<HTMLDivElement>();
  const line = selectedLine({ data, look });
  const show = (next: Span) => onLook({ ...look, view: next });
  const choose = (next: number) => onLook(selectLine({ data, look }, next));
  const dispatch = (name: Action) => onLook(applyAction({ data, shown, whole, look }, name));
  const axis = useCallback(
    (surface: Surface) => drawAxis(surface, theme, data, view),
    [theme, data, view],
  );
  const drawn = { data, theme, view, widthPx, onShow: show };
  const button = (name: Action, text: string, label: string, key: string) => (
    <button
      type="button"
      aria-label={label}
      aria-keyshortcuts={key}
      title={`${label} (${key})`}
      onClick={() => dispatch(name)}
    >
      {text}
    </button>
  );
  return (
    <div class="viewer">
      <section class="v-picture" aria-label="Timeline diagram">
        <div class="v-sticky">
          <div class="v-tools">
            {wrongs.length > 0 &&
              button(
                'wrong',
                'Go to problem',
                'Go to problem. Press again for the previous one, or to zoom in if there is only one',
                'f',
              )}
            {button('whole', 'Show all', 'Show all', '0')}
            {button('in', '+', 'Zoom in', '+')}
            {button('out', '−', 'Zoom out', '-')}
            {button('earlier', '←', 'Earlier', 'ArrowLeft')}
            {button('later', '→', 'Later', 'ArrowRight')}
            {line >= 0 && button('closer', 'Zoom to selection', 'Zoom to selection', 'Enter')}
            <output aria-label="Visible time range">{spanText(view, offsetMs)}</output>
          </div>
          <div class="v-wide">
            <span class="v-gutter" />
            <div class="v-stretch" ref={stretch}>
              <Overview {...drawn} whole={whole} />
              <Canvas view={view} widthPx={widthPx} heightPx={AXIS_PX} draw={axis} />
            </div>
          </div>
        </div>
        <Filters data={data} shown={shown} onChoice={setChoice} />
        <Diagram {...drawn} shown={shown} line={line} onAct={dispatch} onChoose={choose} />
        <Legend known={known} sorts={sorts} />
      </section>
      <Transcript data={data} shown={shown} line={line} onChoice={setChoice} onChoose={choose} />
    </div>
  );
}

const LOOKS = [
  { look: 'lost', name: 'Lost in transit' },
  { look: 'refused', name: 'Received but rejected' },
  { look: 'inside', name: 'Holds a lease' },
  { look: 'waiting', name: 'Waiting' },
  { look: 'down', name: 'Down' },
  { look: 'frozen', name: 'Frozen' },
  { look: 'epoch', name: 'Epoch (one color each)' },
] as const;

/** The legend: markers, colours, and the mouse and keyboard controls. */
function Legend({ known, sorts }: Pick<Model, 'known' | 'sorts'>) {
  const heard = known === 'heard';
  const signs = new Set(sorts.flatMap(({ sign }) => sign ?? []));
  return (
    <div class="v-legend">
      <ul aria-label="Legend">
        {known !== 'lanes' &&
          GROUPS.map(({ id, name }) => <Line key={id} colour={id} name={name} />)}
        {heard && LOOKS.map(({ look, name }) => <Line key={look} look={look} name={name} />)}
        {[...signs].map((id) => (
          <li key={id}>
            <svg width={16} height={16} viewBox="-8 -8 16 16" aria-hidden="true">
              <path
                class={MARKERS[id].filled ? 'v-filled' : undefined}
                style={tint(MARKERS[id].colour)}
                d={MARKERS[id].outline}
              />
            </svg>
            {filterLabel('event', id)}
          </li>
        ))}
      </ul>
      <p id="v-keys">
        Drag to pan. To zoom, click the timeline or hold Ctrl, then scroll. Double-click to zoom in
        on an event. Click a lane's name to collapse it. Keys: <kbd>+</kbd> <kbd>−</kbd> zoom,{' '}
        <kbd>←</kbd> <kbd>→</kbd> pan, <kbd>n</kbd> <kbd>p</kbd> next or previous event,{' '}
        <kbd>Enter</kbd> zoom to selection, <kbd>f</kbd> go to problem, <kbd>0</kbd> show all.
      </p>
    </div>
  );
}

function Line({ look, colour, name }: Partial<Record<'look' | 'colour' | 'name', string>>) {
  return (
    <li>
      <span
        class={look ? `v-line v-${look}` : 'v-line'}
        style={colour && tint(colour)}
        aria-hidden="true"
      />
      {name}
    </li>
  );
}

interface OverviewProps extends Pick<DrawContext, 'data' | 'theme' | 'view'> {
  readonly whole: Span;
  readonly widthPx: number;
  onShow(view: Span): void;
}

const EDGE_PX = 7;

type Grip = 'from' | 'to' | 'middle';

/**
 * A miniature of the whole time range, with a box around the visible window. Drag the box or its
 * edges, or click to move it.
 */
function Overview({ data, theme, whole, view, widthPx, onShow }: OverviewProps) {
  const drag = useRef<{ readonly grip: Grip; readonly atMs: number } | null>(null);
  const draw = useCallback(
    (surface: Surface) => drawOverview(surface, theme, data, view),
    [theme, data, view],
  );
  const timeOf = ({ offsetX }: PointerEvent) =>
    whole.fromMs + (offsetX / Math.max(1, widthPx)) * lengthOf(whole);
  const gripAt = (atMs: number): Grip | null => {
    const edgeMs = (EDGE_PX / Math.max(1, widthPx)) * lengthOf(whole);
    const wide = lengthOf(view) > 4 * edgeMs;
    if (wide && Math.abs(atMs - view.fromMs) < edgeMs) return 'from';
    if (wide && Math.abs(atMs - view.toMs) < edgeMs) return 'to';
    return atMs >= view.fromMs && atMs <= view.toMs ? 'middle' : null;
  };
  const move = (byMs: number) => onShow(panSpan(view, byMs / lengthOf(view)));
  return (
    <Canvas
      view={whole}
      widthPx={widthPx}
      heightPx={OVERVIEW_PX}
      draw={draw}
      onPointerDown={(event) => {
        const atMs = timeOf(event);
        const grip = gripAt(atMs);
        event.currentTarget.setPointerCapture(event.pointerId);
        drag.current = { grip: grip ?? 'middle', atMs };
        if (grip === null) move(atMs - middleOf(view));
      }}
      onPointerMove={(event) => {
        const atMs = timeOf(event);
        const grip = drag.current?.grip ?? gripAt(atMs);
        event.currentTarget.style.cursor =
          grip === null ? 'pointer' : grip === 'middle' ? 'grab' : 'ew-resize';
        if (drag.current === null) return;
        if (grip === 'middle') move(atMs - drag.current.atMs);
        else if (grip === 'from') onShow({ ...view, fromMs: Math.min(atMs, view.toMs) });
        else onShow({ ...view, toMs: Math.max(atMs, view.fromMs) });
        drag.current = { ...drag.current, atMs };
      }}
      onPointerUp={() => {
        drag.current = null;
      }}
    />
  );
}
