/**
 * The interactive diagram: a canvas, with the names of lanes and members beside it. The names are
 * DOM elements, so that they can be clicked and read by screen readers.
 */
import { useCallback, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks';
import { type Action, KEYS } from './actions.ts';
import { Canvas, type DrawContext, type Surface } from './canvas.tsx';
import { drawFrames, MANY_FRAMES } from './draw-frames.ts';
import { drawMarkers, drawMembers } from './draw-members.ts';
import { drawBatteries, drawGrid } from './draw-time.ts';
import { listenToGestures } from './gestures.ts';
import { heightOf, layoutOf, memberLines, rowTop, type Strip } from './layout.ts';
import type { Bar } from './model.ts';
import { lowerBound } from './model-index.ts';
import { lineText } from './sentences.ts';
import { panSpan, type Span, zoomSpan } from './span.ts';
import { timeText } from './times.ts';

interface Props extends Pick<DrawContext, 'data' | 'shown' | 'theme' | 'view'> {
  /** The selected line, or -1. */
  readonly line: number;
  readonly widthPx: number;
  onAct(action: Action): void;
  onShow(view: Span): void;
  onChoose(line: number): void;
}

/** What is under the pointer. */
interface Pointed {
  readonly x: number;
  readonly y: number;
  readonly time: string;
  readonly tooltip: string | null;
}

export function Diagram(props: Props) {
  const { data, shown, theme, view, line, widthPx } = props;
  const [folded, setFolded] = useState<ReadonlySet<string>>(new Set<string>());
  const [pointed, setPointed] = useState<Pointed | null>(null);
  const surface = useRef<Surface | null>(null);
  const stage = useRef<HTMLDivElement>(null);
  const strips = useMemo(() => layoutOf(data, folded, shown.members), [data, folded, shown]);
  const lines = useMemo(() => memberLines(strips, shown.members), [strips, shown]);
  const frames = useMemo(() => shown.framesWithin(view), [shown, view]);
  const draw = useCallback(
    (next: Surface) => {
      surface.current = next;
      drawDiagram({ surface: next, theme, data, shown, view, lines }, strips, frames, line);
    },
    [theme, data, shown, view, lines, strips, frames, line],
  );

  const pointAt = (event: MouseEvent): Pointed | null => {
    const box = stage.current!.getBoundingClientRect();
    const [x, y] = [event.clientX - box.left, event.clientY - box.top];
    if (surface.current === null) return null;
    const hit = surface.current.find(x, y);
    const tooltip = hit && (hit.tooltip === '' ? lineText(data, hit.line) : hit.tooltip);
    const stepMs = Math.min(100, (view.toMs - view.fromMs) / 1000);
    const time = timeText(surface.current.timeAt(x), data.model.offsetMs, stepMs);
    return { x, y, time, tooltip };
  };
  const press = (event: PointerEvent) => {
    const box = stage.current!.getBoundingClientRect();
    const [x, y] = [event.clientX - box.left, event.clientY - box.top];
    const hit = surface.current?.find(x, y);
    if (hit && hit.line >= 0) props.onChoose(hit.line);
    else if (surface.current) props.onChoose(data.lineAt(surface.current.timeAt(x)));
    // Touch screens have no hover.
    if (event.pointerType === 'touch') setPointed(pointAt(event));
  };
  // A ref gives the gesture listeners the latest props without rebinding them on each render.
  const newest = useRef({ press, pointAt, props });
  newest.current = { press, pointAt, props };
  useLayoutEffect(
    () =>
      listenToGestures(stage.current!, {
        onHover: (event) => setPointed(event && newest.current.pointAt(event)),
        onDrag: (byPx) => {
          const { widthPx: width, view: now, onShow } = newest.current.props;
          setPointed(null);
          onShow(panSpan(now, -byPx / Math.max(1, width)));
        },
        onZoom: (factor, x) => {
          const { view: now, onShow } = newest.current.props;
          onShow(zoomSpan(now, factor, surface.current?.timeAt(x) ?? now.fromMs));
        },
        onPress: (event) => newest.current.press(event),
      }),
    [],
  );

  const fold = (id: string) => {
    const next = new Set(folded);
    if (!next.delete(id)) next.add(id);
    setFolded(next);
  };
  return (
    <div class="v-wide">
      <Gutter data={data} strips={strips} lines={lines} onFold={fold} />
      <div
        class="v-stretch v-stage"
        ref={stage}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: keys move it through time
        tabIndex={0}
        role="application"
        aria-label="Timeline of events and frames"
        aria-describedby="v-keys"
        onDblClick={() => props.onAct('closer')}
        onKeyDown={(event) => {
          const action = KEYS[event.key];
          if (action === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
          event.preventDefault();
          props.onAct(action);
        }}
      >
        <Canvas view={view} widthPx={widthPx} heightPx={heightOf(strips)} draw={draw} />
        {frames.length > MANY_FRAMES && (
          <p class="v-many">
            Too many frames to draw individually. Blue bars count sent frames and red bars count
            lost frames. Zoom in for details.
          </p>
        )}
        {pointed !== null && <Pointer {...pointed} widthPx={widthPx} />}
      </div>
    </div>
  );
}

function Pointer({ x, y, time, tooltip, widthPx }: Pointed & { readonly widthPx: number }) {
  const side = x > widthPx / 2 ? { right: `${widthPx - x + 10}px` } : { left: `${x + 14}px` };
  return (
    <>
      <div class="v-hover" style={{ left: `${x}px` }}>
        <span style={{ top: `${Math.max(0, y - 26)}px` }}>{time}</span>
      </div>
      {tooltip !== null && (
        <div class="v-tip" role="tooltip" style={{ ...side, top: `${y + 18}px` }}>
          {tooltip}
        </div>
      )}
    </>
  );
}

interface GutterProps extends Pick<DrawContext, 'data' | 'lines'> {
  readonly strips: readonly Strip[];
  onFold(id: string): void;
}

/** In a lower lane, the second line of a title would be cut in half. */
const TWO_LINES_PX = 34;

function Gutter({ data, strips, lines, onFold }: GutterProps) {
  return (
    <div class="v-gutter">
      {strips.map(({ id, title, help, topPx, heightPx, folded, sort }) => (
        <button
          key={id}
          type="button"
          class={sort === 'members' ? 'v-lane v-lines' : 'v-lane'}
          title={help}
          style={{
            top: `${topPx}px`,
            height: sort === 'members' ? 'auto' : `${heightPx}px`,
            whiteSpace: heightPx < TWO_LINES_PX ? 'nowrap' : 'normal',
          }}
          aria-expanded={!folded}
          onClick={() => onFold(id)}
        >
          {title}
        </button>
      ))}
      {data.model.members.map(({ id }, member) =>
        lines[member] == null ? null : (
          <span key={id} class="v-member" style={{ top: `${lines[member]}px` }}>
            {id}
          </span>
        ),
      )}
    </div>
  );
}

/**
 * @param frames the frames in the window
 * @param chosen the selected line, or -1
 */
function drawDiagram(
  sheet: DrawContext,
  strips: readonly Strip[],
  frames: readonly number[],
  chosen: number,
): void {
  const { surface, theme, data } = sheet;
  const { context } = surface;
  context.textBaseline = 'middle';
  context.fillStyle = theme.of('ground');
  strips.forEach(({ topPx, heightPx }, index) => {
    if (index % 2 === 0) context.fillRect(0, topPx, surface.widthPx, heightPx);
  });
  drawGrid(sheet);
  drawHeals(sheet);
  for (const strip of strips) {
    if (strip.sort === 'bars') drawLane(sheet, strip);
    else if (strip.sort === 'batteries') drawBatteries(sheet, strip);
  }
  drawMembers(sheet);
  const members = strips.find(({ sort }) => sort === 'members');
  if (members?.folded === false) drawFrames(sheet, frames, chosen < 0 ? -1 : data.frameOf(chosen));
  const marks = strips.find(({ sort }) => sort === 'marks')!;
  drawMarkers(sheet, marks.topPx + marks.heightPx / 2);
  for (const { atMs } of data.model.wrongs) surface.drawVerticalLine(atMs, theme.of('wrong'), 2);
  if (chosen >= 0) surface.drawVerticalLine(data.atMs[chosen]!, theme.of('accent'), 1.5);
}

/** A vertical line at each `heal` event, where all faults end. */
function drawHeals({ surface, theme, data, view }: DrawContext): void {
  const { sorts, happenings } = data.model;
  const heal = sorts.findIndex(({ name }) => name === 'heal');
  if (heal < 0) return;
  const end = lowerBound(data.eventTimesMs, view.toMs);
  for (let index = lowerBound(data.eventTimesMs, view.fromMs); index < end; index += 1) {
    if (happenings.sort[index] !== heal) continue;
    const x = surface.x(happenings.atMs[index]!);
    surface.drawVerticalLine(happenings.atMs[index]!, theme.of('well'), 2, [7, 4]);
    surface.hitStroke(data.lineOfEvent[index]!, 0, x, 0, x, surface.heightPx);
  }
}

const RANK = 1;

/**
 * Draws a lane's intervals as bars. Very short bars get a minimum width, and an instantaneous fault
 * is a diamond.
 */
function drawLane(sheet: DrawContext, strip: Strip): void {
  const { surface, theme, view, shown } = sheet;
  surface.context.font = theme.font(11);
  for (const bar of strip.lane?.bars ?? []) {
    if (bar.toMs < view.fromMs || bar.fromMs > view.toMs || !shown.passesFault(bar.fault)) continue;
    const overAll = bar.row < 0;
    const top = overAll ? strip.topPx + 1 : rowTop(strip, bar.row);
    const height = overAll ? strip.heightPx - 2 : strip.rowPx - 2;
    if (overAll) drawOverlap(sheet, bar, top, height);
    else if (bar.toMs === bar.fromMs && bar.paint === 'fault') drawMoment(sheet, bar, top, height);
    else drawBar(sheet, bar, top, height);
  }
}

function drawBar({ surface, theme }: DrawContext, bar: Bar, top: number, height: number): void {
  const { context, widthPx } = surface;
  const left = Math.max(-10, surface.x(bar.fromMs));
  const right = Math.min(widthPx + 10, surface.x(bar.toMs));
  const width = Math.max(1.5, right - left);
  context.fillStyle = theme.bar(bar);
  context.beginPath();
  context.roundRect(left, top, width, height, Math.min(3, width / 2, height / 2));
  context.fill();
  surface.hitBox(bar.line, bar.words, RANK, left, top, width, height);
  if (height < 12 || bar.label === '') return;
  context.fillStyle = theme.textOn(bar);
  const from = Math.max(left, 0) + 4;
  surface.label(bar.label, from, top + height / 2 + 0.5, Math.min(right, widthPx) - from - 2);
}

function drawMoment({ surface, theme }: DrawContext, bar: Bar, top: number, height: number): void {
  const { context } = surface;
  const x = surface.x(bar.fromMs);
  const half = Math.min(6, height / 2);
  context.fillStyle = theme.bar(bar);
  context.beginPath();
  context.moveTo(x, top + height / 2 - half);
  context.lineTo(x + half, top + height / 2);
  context.lineTo(x, top + height / 2 + half);
  context.lineTo(x - half, top + height / 2);
  context.fill();
  surface.hitBox(bar.line, bar.words, RANK + 1, x - half, top, 2 * half, height);
}

/** A red overlay where two members claim the same thing at once. */
function drawOverlap({ surface, theme }: DrawContext, bar: Bar, top: number, height: number): void {
  const { context } = surface;
  // A run ends when an overlap is detected, so the overlap may have zero length.
  const width = Math.max(8, surface.x(bar.toMs) - surface.x(bar.fromMs));
  const left = surface.x(bar.toMs) - width;
  context.fillStyle = theme.of('wrong');
  context.globalAlpha = 0.35;
  context.fillRect(left, top, width, height);
  context.globalAlpha = 1;
  context.strokeStyle = theme.of('wrong');
  context.lineWidth = 2;
  context.strokeRect(left, top, width, height);
  surface.hitBox(bar.line, bar.words, RANK + 2, left, top, width, height);
}
