/**
 * Draws frames as arrows from the sender's line to each receiver's line. A lost frame ends in a
 * cross and a refused frame in an empty square. If there are too many arrows to distinguish,
 * histograms of sent and lost frames replace them.
 */

import type { DrawContext } from './canvas.tsx';
import type { OutcomeGroup } from './model.ts';

const RANK = 2;
/** Above this many frames in the window, histograms replace the arrows. */
export const MANY_FRAMES = 900;
/** Below this many frames, each is labelled with its kind. */
const FEW_FRAMES = 70;
const BIN_PX = 4;

/** @param chosen the selected frame, or -1 */
export function drawFrames(sheet: DrawContext, frames: readonly number[], chosen: number): void {
  if (frames.length > MANY_FRAMES) {
    drawDensity(sheet, frames);
    return;
  }
  const dimmed = frames.includes(chosen);
  for (const frame of frames)
    if (frame !== chosen) drawFrame(sheet, frame, dimmed ? 'dimmed' : 'plain');
  if (dimmed) drawFrame(sheet, chosen, 'chosen');
  if (frames.length < FEW_FRAMES) drawKinds(sheet, frames);
}

function drawFrame(sheet: DrawContext, frame: number, look: 'plain' | 'dimmed' | 'chosen'): void {
  const { surface, theme, data, shown, lines } = sheet;
  const { arrivals, fates, frames, kinds } = data.model;
  const { context } = surface;
  const y0 = lines[frames.sender[frame]!];
  if (y0 == null) return;
  const x0 = surface.x(frames.sentMs[frame]!);
  const line = data.lineOfFrame[frame]!;
  context.globalAlpha = look === 'dimmed' ? 0.3 : 1;
  context.lineWidth = look === 'chosen' ? 2.6 : 1.1;
  const colour = theme.of(kinds[frames.kind[frame]!]!.group);
  for (const arrival of data.arrivalsOf(frame)) {
    const to = arrivals.to[arrival]!;
    const y = to < 0 ? y0 - 16 : lines[to];
    if (y == null || !shown.passesArrival(arrival)) continue;
    const { group, reach } = fates[arrivals.fate[arrival]!]!;
    const along = to < 0 ? 1 : reach;
    const x1 = x0 + (surface.x(arrivals.atMs[arrival]!) - x0) * along;
    const y1 = y0 + (y - y0) * along;
    if (Math.max(x0, x1) < -20) continue;
    drawStroke(sheet, { x0, y0, x1, y1 }, colour, group);
    const own = data.lineOfArrival[arrival]!;
    surface.hitStroke(own < 0 ? line : own, RANK, x0, y0, x1, y1);
  }
  context.fillStyle = colour;
  context.beginPath();
  context.arc(x0, y0, look === 'chosen' ? 4 : 2.4, 0, 7);
  context.fill();
  context.globalAlpha = 1;
  surface.hitBox(line, '', RANK + 1, x0 - 3, y0 - 3, 6, 6);
}

interface Stroke {
  readonly x0: number;
  readonly y0: number;
  readonly x1: number;
  readonly y1: number;
}

function drawStroke(
  { surface: { context }, theme }: DrawContext,
  { x0, y0, x1, y1 }: Stroke,
  colour: string,
  group: OutcomeGroup,
): void {
  context.strokeStyle = colour;
  context.setLineDash(group === 'heard' ? [] : [4, 3]);
  context.beginPath();
  context.moveTo(x0, y0);
  context.lineTo(x1, y1);
  context.stroke();
  context.setLineDash([]);
  context.beginPath();
  if (group === 'heard') {
    const angle = Math.atan2(y1 - y0, x1 - x0);
    context.fillStyle = colour;
    context.moveTo(x1, y1);
    context.lineTo(x1 - 7 * Math.cos(angle - 0.42), y1 - 7 * Math.sin(angle - 0.42));
    context.lineTo(x1 - 7 * Math.cos(angle + 0.42), y1 - 7 * Math.sin(angle + 0.42));
    context.fill();
    return;
  }
  context.strokeStyle = theme.of('wrong');
  if (group === 'refused') {
    context.fillStyle = theme.of('panel');
    context.rect(x1 - 3.5, y1 - 3.5, 7, 7);
    context.fill();
  } else {
    context.moveTo(x1 - 3.5, y1 - 3.5);
    context.lineTo(x1 + 3.5, y1 + 3.5);
    context.moveTo(x1 + 3.5, y1 - 3.5);
    context.lineTo(x1 - 3.5, y1 + 3.5);
  }
  context.stroke();
}

/** Labels each frame with its kind, at the start of its arrows, if there is room. */
function drawKinds({ surface, theme, data, lines }: DrawContext, shown: readonly number[]): void {
  const { frames, kinds } = data.model;
  const { context } = surface;
  context.font = theme.font(10, '600');
  const takenTo = new Map<number, number>();
  for (const frame of shown) {
    const y = lines[frames.sender[frame]!];
    const x = surface.x(frames.sentMs[frame]!);
    if (y == null || x < (takenTo.get(y) ?? 0)) continue;
    const { name, group } = kinds[frames.kind[frame]!]!;
    const text = name.toUpperCase();
    const { width } = context.measureText(text);
    if (x + width + 8 > surface.widthPx) continue;
    context.fillStyle = theme.of('panel');
    context.globalAlpha = 0.8;
    context.fillRect(x + 4, y - 20, width + 4, 11);
    context.globalAlpha = 1;
    context.fillStyle = theme.of(group);
    context.fillText(text, x + 6, y - 14);
    takenTo.set(y, x + width + 12);
  }
}

function drawDensity(
  { surface, theme, data, shown, lines }: DrawContext,
  few: readonly number[],
): void {
  const { frames, arrivals, fates } = data.model;
  const bins = Math.ceil(surface.widthPx / BIN_PX) + 1;
  const rows = () => lines.map((y) => (y === null ? undefined : new Float64Array(bins)));
  const [sent, lost] = [rows(), rows()];
  const count = (row: Float64Array | undefined, atMs: number) => {
    const bin = Math.floor(surface.x(atMs) / BIN_PX);
    if (row && bin >= 0 && bin < bins) row[bin]! += 1;
  };
  for (const frame of few) {
    count(sent[frames.sender[frame]!], frames.sentMs[frame]!);
    for (const arrival of data.arrivalsOf(frame))
      if (fates[arrivals.fate[arrival]!]!.group === 'lost' && shown.passesArrival(arrival))
        count(lost[arrivals.to[arrival]!], arrivals.atMs[arrival]!);
  }
  const max = sent.reduce((highest, row = new Float64Array(1)) => Math.max(highest, ...row), 1);
  const heights = lines.filter((y) => y !== null);
  const gap = ((heights[1] ?? 40) - (heights[1] === undefined ? 0 : heights[0]!)) / 2 - 4;
  const { context } = surface;
  context.globalAlpha = 0.75;
  /** Draws a histogram above or below each member's line. */
  const drawBins = (counts: typeof sent, colour: string, { up }: { up: boolean }) => {
    context.fillStyle = theme.of(colour);
    lines.forEach((y, member) => {
      counts[member]?.forEach((number, bin) => {
        if (y === null || number === 0) return;
        const share = Math.log1p(Math.min(max, number)) / Math.log1p(max);
        const height = Math.max(1.5, gap * share);
        context.fillRect(bin * BIN_PX, up ? y - 1 - height : y + 1, BIN_PX - 1, height);
      });
    });
  };
  drawBins(sent, 'accent', { up: true });
  drawBins(lost, 'wrong', { up: false });
  context.globalAlpha = 1;
}
