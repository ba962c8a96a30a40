/**
 * Draws a lane's intervals as bars. Very short bars get a minimum width, and an instantaneous fault
 * is a diamond.
 */

import type { DrawContext } from './draw-context.ts';
import { rowTop, type Strip } from './layout.ts';
import type { Bar } from './model.ts';

const RANK = 1;

export function drawLane(sheet: DrawContext, strip: Strip): void {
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
