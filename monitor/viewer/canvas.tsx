/** A canvas that redraws when its size, its time window or its `draw` function changes. */
import type { TargetedPointerEvent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Span } from './span.ts';
import { Surface } from './surface.ts';

interface Props {
  readonly view: Span;
  readonly widthPx: number;
  readonly heightPx: number;
  draw(surface: Surface): void;
  onPointerDown?(event: TargetedPointerEvent<HTMLCanvasElement>): void;
  onPointerMove?(event: TargetedPointerEvent<HTMLCanvasElement>): void;
  onPointerUp?(): void;
}

export function Canvas({ view, widthPx, heightPx, draw, ...pointerHandlers }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const { current } = canvas;
    if (current !== null && widthPx > 0) draw(new Surface(current, view, widthPx, heightPx));
  }, [view, widthPx, heightPx, draw]);
  // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a canvas takes no focus
  return <canvas ref={canvas} aria-hidden="true" {...pointerHandlers} />;
}
