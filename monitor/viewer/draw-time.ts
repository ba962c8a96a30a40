/** Draws the time axis, the grid, the overview and the battery curves. */

import type { DrawContext, Surface } from './canvas.tsx';
import { numberIn } from './hues.ts';
import { rowTop, type Strip } from './layout.ts';
import { lowerBound, type ModelIndex } from './model-index.ts';
import type { Span } from './span.ts';
import type { Theme } from './theme.ts';
import { ticksOf, timeText } from './times.ts';

export const AXIS_PX = 26;
export const OVERVIEW_PX = 52;
const SPACING_PX = 110;

export function drawBatteries(sheet: DrawContext, strip: Strip): void {
  const { surface, theme, data, view, shown } = sheet;
  const { context, widthPx } = surface;
  const top = rowTop(strip, 0);
  const y = (percent: number) => top + strip.rowPx * (1 - percent / 100);
  context.fillStyle = theme.of('line');
  for (const percent of strip.folded ? [] : [0, 50, 100])
    context.fillRect(0, y(percent), widthPx, 1);
  const ends: { member: number; x: number; y: number }[] = [];
  for (const { member, atMs, percent } of data.model.batteries) {
    if (!shown.members[member]) continue;
    const begin = Math.max(0, lowerBound(atMs, view.fromMs) - 1);
    const end = Math.min(atMs.length, lowerBound(atMs, view.toMs) + 1);
    context.strokeStyle = theme.hue(numberIn(data.nameOf(member)));
    context.lineWidth = 1.8;
    context.beginPath();
    for (let index = begin; index < end; index += 1) {
      const [x, height] = [surface.x(atMs[index]!), y(percent[index]!)];
      context.lineTo(x, height);
      const label = `${data.nameOf(member)}: battery ${Math.round(percent[index]!)} % at ${timeText(atMs[index]!, data.model.offsetMs, 100)}`;
      surface.hitBox(-1, label, 1, x - 2, height - 2, 4, 4);
    }
    context.stroke();
    const last = Math.max(begin, Math.min(end, lowerBound(atMs, view.toMs)) - 1);
    const endsPx = surface.x(atMs[last]!);
    if (endsPx > 0) ends.push({ member, x: endsPx, y: y(percent[last]!) });
  }
  if (strip.folded) return;
  context.font = theme.font(10);
  let free = Number.NEGATIVE_INFINITY;
  // Move overlapping labels apart, as far as there is room.
  for (const end of ends.sort((a, b) => a.y - b.y)) {
    const height = Math.max(end.y, free);
    if (height > top + strip.rowPx) break;
    const name = data.nameOf(end.member);
    const left = Math.min(widthPx - 24, end.x + 5);
    context.strokeStyle = theme.of('panel');
    context.lineWidth = 4;
    context.strokeText(name, left, height);
    context.fillStyle = theme.hue(numberIn(name));
    context.fillText(name, left, height);
    free = height + 10;
  }
}

/** Thin vertical lines at the axis ticks. */
export function drawGrid({ surface, theme, data, view }: DrawContext): void {
  for (const { atMs } of ticksOf(view, surface.widthPx, SPACING_PX, data.model.offsetMs))
    surface.drawVerticalLine(atMs, theme.of('line'), 1);
}

export function drawAxis(surface: Surface, theme: Theme, { model }: ModelIndex, view: Span): void {
  const { context, widthPx } = surface;
  context.textBaseline = 'middle';
  context.font = theme.font(11);
  context.fillStyle = theme.of('quiet');
  for (const { atMs, label } of ticksOf(view, widthPx, SPACING_PX, model.offsetMs)) {
    const x = surface.x(atMs);
    context.fillRect(x, 20, 1, 6);
    context.fillText(label, x + 4, 13);
  }
  context.font = theme.font(11, '600');
  let takenTo = Number.NEGATIVE_INFINITY;
  for (const { name, atMs } of model.wrongs) {
    const x = surface.x(atMs);
    if (x < 0 || x > widthPx) continue;
    const label = `${name} · ${timeText(atMs, model.offsetMs)}`;
    const width = context.measureText(label).width + 10;
    const left = Math.min(widthPx - width, Math.max(0, x - width / 2));
    if (left < takenTo) continue;
    takenTo = left + width;
    context.fillStyle = theme.of('wrong');
    context.beginPath();
    context.roundRect(left, 3, width, 18, 3);
    context.fill();
    context.fillStyle = theme.of('panel');
    context.fillText(label, left + 5, 12.5);
  }
}

/**
 * The whole time range in miniature: violations on top, a frame histogram, leaders at the bottom,
 * and a box around the visible window.
 */
export function drawOverview(surface: Surface, theme: Theme, data: ModelIndex, view: Span): void {
  const { context, widthPx } = surface;
  const bins = new Float64Array(Math.ceil(widthPx / 2) + 1);
  for (const sentMs of data.sentMs) bins[Math.floor(surface.x(sentMs) / 2)]! += 1;
  const max = Math.max(1, ...bins);
  context.fillStyle = theme.of('faint');
  bins.forEach((sent, bin) => {
    const height = (34 * sent) / max;
    context.fillRect(bin * 2, 43 - height, 2, height);
  });
  for (const { id, bars } of data.model.lanes)
    for (const bar of bars) {
      if (bar.paint !== 'clash' && id !== 'wrong' && !id.startsWith('leaders')) continue;
      const x = surface.x(bar.fromMs);
      const width = surface.x(bar.toMs) - x;
      context.fillStyle = theme.bar(bar);
      if (bar.paint === 'clash') context.fillRect(x, 0, Math.max(3, width), OVERVIEW_PX);
      else context.fillRect(x, id === 'wrong' ? 2 : 45, Math.max(1, width), 5);
    }
  for (const { atMs } of data.model.wrongs)
    surface.drawVerticalLine(atMs - 1 / surface.pxPerMs, theme.of('wrong'), 3);
  const left = Math.max(1, surface.x(view.fromMs));
  const right = Math.min(widthPx - 1, surface.x(view.toMs));
  context.fillStyle = theme.of('ground');
  context.globalAlpha = 0.62;
  context.fillRect(0, 0, left, OVERVIEW_PX);
  context.fillRect(right, 0, widthPx - right, OVERVIEW_PX);
  context.globalAlpha = 1;
  context.strokeStyle = theme.of('accent');
  context.lineWidth = 2;
  context.strokeRect(left, 1, Math.max(3, right - left), OVERVIEW_PX - 2);
}
