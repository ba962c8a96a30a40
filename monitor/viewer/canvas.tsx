/**
 * A canvas at the screen's pixel density, with a time-to-pixel scale. It records what was drawn
 * where, for hit testing.
 */

import type { TargetedPointerEvent } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { FilteredModel } from './filtered-model.ts';
import type { ModelIndex } from './model-index.ts';
import { lengthOf, type Span } from './span.ts';
import type { Theme } from './theme.ts';

interface Hit {
  /** The line of the transcript, or -1. */
  readonly line: number;
  /** The tooltip text; empty to use the line's text. */
  readonly tooltip: string;
  /** Where hits overlap, the higher rank wins. */
  readonly rank: number;
  /** In pixels; 0 inside the shape. */
  distance(xPx: number, yPx: number): number;
}

const REACH_PX = 6;

export class Surface {
  readonly context: CanvasRenderingContext2D;
  readonly widthPx: number;
  readonly heightPx: number;
  readonly pxPerMs: number;
  private readonly view: Span;
  private readonly hits: Hit[] = [];

  /** Clears the canvas and sets it up for a time window. */
  constructor(canvas: HTMLCanvasElement, view: Span, widthPx: number, heightPx: number) {
    this.context = canvas.getContext('2d')!;
    this.view = view;
    this.widthPx = widthPx;
    this.heightPx = heightPx;
    this.pxPerMs = widthPx / lengthOf(view);
    const ratio = window.devicePixelRatio || 1;
    canvas.width = Math.round(widthPx * ratio);
    canvas.height = Math.round(heightPx * ratio);
    canvas.style.height = `${heightPx}px`;
    this.context.setTransform(ratio, 0, 0, ratio, 0, 0);
  }

  x(atMs: number): number {
    return (atMs - this.view.fromMs) * this.pxPerMs;
  }

  timeAt(xPx: number): number {
    return this.view.fromMs + xPx / this.pxPerMs;
  }

  hitBox(
    line: number,
    tooltip: string,
    rank: number,
    x: number,
    y: number,
    width: number,
    height: number,
  ): void {
    const distance = (xPx: number, yPx: number) =>
      Math.max(x - xPx, xPx - x - width, y - yPx, yPx - y - height, 0);
    this.hits.push({ line, tooltip, rank, distance });
  }

  hitStroke(line: number, rank: number, x0: number, y0: number, x1: number, y1: number): void {
    const [dx, dy] = [x1 - x0, y1 - y0];
    const length = dx * dx + dy * dy || 1;
    const distance = (xPx: number, yPx: number) => {
      const along = Math.max(0, Math.min(1, ((xPx - x0) * dx + (yPx - y0) * dy) / length));
      return Math.hypot(xPx - x0 - along * dx, yPx - y0 - along * dy);
    };
    this.hits.push({ line, tooltip: '', rank, distance });
  }

  /** The best hit at or near a point. */
  find(xPx: number, yPx: number): Hit | null {
    let best: Hit | null = null;
    let bestScore = Number.NEGATIVE_INFINITY;
    for (const hit of this.hits) {
      const distancePx = hit.distance(xPx, yPx);
      const score = hit.rank * 10 - distancePx;
      if (distancePx > REACH_PX || score <= bestScore) continue;
      best = hit;
      bestScore = score;
    }
    return best;
  }

  /** Draws a full-height vertical line. */
  drawVerticalLine(atMs: number, colour: string, widthPx: number, dash: number[] = []): void {
    const { context } = this;
    const x = this.x(atMs);
    if (x < -2 || x > this.widthPx + 2) return;
    context.strokeStyle = colour;
    context.lineWidth = widthPx;
    context.setLineDash(dash);
    context.beginPath();
    context.moveTo(x, 0);
    context.lineTo(x, this.heightPx);
    context.stroke();
    context.setLineDash([]);
  }

  /** Draws text, clipped to `roomPx`. */
  label(text: string, x: number, y: number, roomPx: number): void {
    if (roomPx < 14) return;
    const { context } = this;
    context.save();
    context.beginPath();
    context.rect(x - 1, y - 12, roomPx, 24);
    context.clip();
    context.fillText(text, x, y);
    context.restore();
  }
}

/** The context that every drawing function receives. */
export interface DrawContext {
  readonly surface: Surface;
  readonly theme: Theme;
  readonly data: ModelIndex;
  readonly shown: FilteredModel;
  readonly view: Span;
  /** The y coordinate of each member's line; null for hidden members. */
  readonly lines: readonly (number | null)[];
}

interface Props {
  readonly view: Span;
  readonly widthPx: number;
  readonly heightPx: number;
  draw(surface: Surface): void;
  onPointerDown?(event: TargetedPointerEvent<HTMLCanvasElement>): void;
  onPointerMove?(event: TargetedPointerEvent<HTMLCanvasElement>): void;
  onPointerUp?(): void;
}

/** Redraws when its size, its time window or its `draw` function changes. */
export function Canvas({ view, widthPx, heightPx, draw, ...pointerHandlers }: Props) {
  const canvas = useRef<HTMLCanvasElement>(null);
  useLayoutEffect(() => {
    const { current } = canvas;
    if (current !== null && widthPx > 0) draw(new Surface(current, view, widthPx, heightPx));
  }, [view, widthPx, heightPx, draw]);
  // biome-ignore lint/a11y/noAriaHiddenOnFocusable: a canvas takes no focus
  return <canvas ref={canvas} aria-hidden="true" {...pointerHandlers} />;
}
