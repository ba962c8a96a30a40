/**
 * Draws the whole diagram below the axis: lanes, member lines, frames and markers, in this order.
 */
import { firstFrom } from './data.ts';
import { drawFrames } from './draw-frames.ts';
import { drawLane } from './draw-lanes.ts';
import { drawMembers, drawSigns } from './draw-members.ts';
import { drawBatteries, drawGrid } from './draw-time.ts';
import type { Strip } from './layout.ts';
import type { Sheet } from './sheet.ts';

/**
 * @param frames the frames in the window
 * @param chosen the selected line, or -1
 */
export function drawSheet(
  sheet: Sheet,
  strips: readonly Strip[],
  frames: readonly number[],
  chosen: number,
): void {
  const { surface, theme, data } = sheet;
  const { context } = surface;
  context.textBaseline = 'middle';
  context.fillStyle = theme.of('ground');
  strips.forEach(({ topPx, heightPx }, place) => {
    if (place % 2 === 0) context.fillRect(0, topPx, surface.widthPx, heightPx);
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
  drawSigns(sheet, marks.topPx + marks.heightPx / 2);
  for (const { atMs } of data.model.wrongs) surface.upright(atMs, theme.of('wrong'), 2);
  if (chosen >= 0) surface.upright(data.atMs[chosen]!, theme.of('accent'), 1.5);
}

/** A vertical line at each `heal` event, where all faults end. */
function drawHeals({ surface, theme, data, view }: Sheet): void {
  const { sorts, happenings } = data.model;
  const heal = sorts.findIndex(({ name }) => name === 'heal');
  if (heal < 0) return;
  const end = firstFrom(data.happenedMs, view.toMs);
  for (let place = firstFrom(data.happenedMs, view.fromMs); place < end; place += 1) {
    if (happenings.sort[place] !== heal) continue;
    const x = surface.x(happenings.atMs[place]!);
    surface.upright(happenings.atMs[place]!, theme.of('well'), 2, [7, 4]);
    surface.hitStroke(data.lineOfHappening[place]!, 0, x, 0, x, surface.heightPx);
  }
}
