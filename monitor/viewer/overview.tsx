/**
 * A miniature of the whole time range, with a box around the visible window. Drag the box or its
 * edges, or click to move it.
 */
import { useCallback, useRef } from 'preact/hooks';
import { Canvas } from './canvas.tsx';
import { drawOverview, OVERVIEW_PX } from './draw-time.ts';
import type { ModelIndex } from './model-index.ts';
import { lengthOf, middleOf, panSpan, type Span } from './span.ts';
import type { Surface } from './surface.ts';
import type { Theme } from './theme.ts';

interface Props {
  readonly data: ModelIndex;
  readonly theme: Theme;
  readonly whole: Span;
  readonly view: Span;
  readonly widthPx: number;
  onShow(view: Span): void;
}

const EDGE_PX = 7;

type Grip = 'from' | 'to' | 'middle';

export function Overview({ data, theme, whole, view, widthPx, onShow }: Props) {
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
