/**
 * Draws the whole diagram below the axis: lanes, member lines, frames and markers, in this order.
 */

import type { DrawContext } from './draw-context.ts';
import { drawFrames } from './draw-frames.ts';
import { drawLane } from './draw-lanes.ts';
import { drawMarkers, drawMembers } from './draw-members.ts';
import { drawBatteries, drawGrid } from './draw-time.ts';
import type { Strip } from './layout.ts';
import { lowerBound } from './model-index.ts';

/**
 * @param frames the frames in the window
 * @param chosen the selected line, or -1
 */
export function drawDiagram(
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
