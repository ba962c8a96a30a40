/**
 * Draws one line per member: dotted while the member is down, hatched while it is frozen, and thick
 * while it believes it is on a pad. A thin bar above shows waiting, and one below shows the epoch.
 */

import type { DrawContext } from './canvas.tsx';
import { MARKERS, type MarkerId } from './markers.ts';
import type { Bar } from './model.ts';
import { lowerBound } from './model-index.ts';

const RANK = 2;
/** Above this many events in the window, the common ones get no marker on the members' lines. */
const MANY = 1200;
const COMMON: ReadonlySet<MarkerId> = new Set([
  'refuse',
  'suspect',
  'request',
  'leader',
  'election',
]);
/** These markers also appear in a separate lane. */
const RARE: ReadonlySet<MarkerId> = new Set(['election', 'mint', 'alarm', 'command']);

/** For each bar style: its vertical offset from the member's line, and its height. */
const BAR_GEOMETRY: Partial<
  Record<Bar['paint'], { readonly offset: number; readonly height: number }>
> = {
  waiting: { offset: -8, height: 3 },
  epoch: { offset: 7, height: 3 },
  inside: { offset: -4, height: 8 },
  down: { offset: -5, height: 10 },
  frozen: { offset: -5, height: 10 },
};

export function drawMembers(sheet: DrawContext): void {
  const { surface, theme, data, view, lines } = sheet;
  const { context, widthPx } = surface;
  const left = Math.max(0, surface.x(data.model.fromMs));
  const right = Math.min(widthPx, surface.x(data.model.toMs));
  context.fillStyle = theme.of('quiet');
  for (const y of lines) if (y !== null) context.fillRect(left, y - 0.75, right - left, 1.5);
  for (const bar of data.model.memberBars) {
    const y = lines[bar.row];
    if (y == null || bar.toMs < view.fromMs || bar.fromMs > view.toMs) continue;
    drawBar(sheet, bar, y);
  }
}

function drawBar(sheet: DrawContext, bar: Bar, y: number): void {
  const { surface, theme } = sheet;
  const geometry = BAR_GEOMETRY[bar.paint];
  if (geometry === undefined) return;
  const left = Math.max(-4, surface.x(bar.fromMs));
  const right = Math.min(surface.widthPx + 4, surface.x(bar.toMs));
  const width = Math.max(1, right - left);
  const top = y + geometry.offset;
  if (bar.paint === 'down' || bar.paint === 'frozen') drawAbsence(sheet, bar.paint, left, y, width);
  else {
    surface.context.fillStyle = theme.bar(bar);
    surface.context.fillRect(left, top, width, geometry.height);
  }
  surface.hitBox(bar.line, bar.words, RANK - 1, left, top - 2, width, geometry.height + 4);
}

function drawAbsence(
  { surface: { context, widthPx }, theme }: DrawContext,
  paint: 'down' | 'frozen',
  left: number,
  y: number,
  width: number,
): void {
  context.save();
  context.beginPath();
  context.rect(left, y - 5, width, 10);
  context.clip();
  context.fillStyle = theme.of('panel');
  context.fillRect(left, y - 5, width, 10);
  context.strokeStyle = theme.of(paint);
  context.lineWidth = 1.5;
  context.beginPath();
  if (paint === 'down') {
    context.setLineDash([2, 4]);
    context.moveTo(left, y);
    context.lineTo(left + width, y);
  } else
    for (let x = left - 10; x < left + width; x += 6) {
      context.moveTo(x, y + 5);
      context.lineTo(x + 10, y - 5);
    }
  context.stroke();
  context.restore();
  context.font = theme.font(10);
  const from = Math.max(left, 0) + 6;
  const wide = context.measureText(paint).width;
  if (from + wide + 8 > Math.min(left + width, widthPx)) return;
  context.fillStyle = theme.of('panel');
  context.fillRect(from - 3, y - 6, wide + 6, 12);
  context.fillStyle = theme.of(paint);
  context.fillText(paint, from, y + 0.5);
}

/**
 * Draws event markers on the members' lines, and repeats the rare ones in the marker lane.
 *
 * @param laneY the vertical centre of that lane
 */
export function drawMarkers(sheet: DrawContext, laneY: number): void {
  const { surface, theme, data, view, shown, lines } = sheet;
  const { happenings, sorts } = data.model;
  const begin = lowerBound(data.eventTimesMs, view.fromMs);
  const end = lowerBound(data.eventTimesMs, view.toMs);
  const many = end - begin > MANY;
  let labelledTo = 0;
  surface.context.font = theme.font(11);
  for (let index = begin; index < end; index += 1) {
    const { sign } = sorts[happenings.sort[index]!]!;
    const member = happenings.member[index]!;
    const line = data.lineOfEvent[index]!;
    if (sign === null || !shown.passesLine(line)) continue;
    const x = surface.x(happenings.atMs[index]!);
    const y = lines[member];
    if (y != null && !(many && COMMON.has(sign))) {
      drawMarker(sheet, sign, x, y);
      surface.hitBox(line, '', RANK + 2, x - 5, y - 5, 10, 10);
    }
    if (!RARE.has(sign)) continue;
    drawMarker(sheet, sign, x, laneY);
    surface.hitBox(line, '', RANK + 2, x - 6, laneY - 7, 12, 14);
    if (x < labelledTo || member < 0) continue;
    const name = data.nameOf(member);
    surface.context.fillStyle = theme.of('quiet');
    surface.context.fillText(name, x + 9, laneY + 0.5);
    labelledTo = x + 14 + surface.context.measureText(name).width;
  }
}

const PATHS = new Map<MarkerId, Path2D>();

function drawMarker(
  { surface: { context }, theme }: DrawContext,
  id: MarkerId,
  x: number,
  y: number,
): void {
  const { colour, filled, outline } = MARKERS[id];
  const path = PATHS.get(id) ?? new Path2D(outline);
  PATHS.set(id, path);
  context.save();
  context.translate(x, y);
  context.lineJoin = 'round';
  // An outline in the background colour separates the marker from what is under it.
  context.strokeStyle = theme.of('panel');
  context.lineWidth = filled ? 2.5 : 4.5;
  context.stroke(path);
  context.fillStyle = theme.of(filled ? colour : 'panel');
  context.fill(path);
  if (!filled) {
    context.strokeStyle = theme.of(colour);
    context.lineWidth = 1.8;
    context.stroke(path);
  }
  context.restore();
}
