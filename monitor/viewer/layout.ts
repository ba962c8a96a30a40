/**
 * The vertical layout of the diagram, from the top: bar lanes, markers, batteries and member lines.
 * A collapsed lane keeps thin rows.
 */

import type { Lane } from './model.ts';
import type { ModelIndex } from './model-index.ts';

export interface Strip extends Pick<Lane, 'id' | 'title' | 'help'> {
  readonly sort: 'bars' | 'marks' | 'batteries' | 'members';
  readonly lane: Lane | null;
  readonly topPx: number;
  readonly heightPx: number;
  readonly rowPx: number;
  readonly folded: boolean;
}

const PADDING_PX = 5;
const ROW_PX = 17;
const FOLDED_PX = 5;
const BATTERY_PX = 60;

/** @param members for each member, whether it is shown */
export function layoutOf(
  { model }: ModelIndex,
  folded: ReadonlySet<string>,
  members: readonly boolean[],
): Strip[] {
  const wanted: Pick<Strip, 'id' | 'title' | 'help' | 'sort' | 'lane'>[] = model.lanes.map(
    (lane) => ({ ...lane, sort: 'bars', lane }),
  );
  wanted.push({
    id: 'marks',
    title: 'Elections, tokens',
    help: 'A triangle marks an election, a star a new token, an exclamation mark an alarm or fault, and a speech bubble a command.',
    sort: 'marks',
    lane: null,
  });
  if (model.batteries.length > 0)
    wanted.push({
      id: 'batteries',
      title: 'Batteries',
      help: 'Battery level of each robot, from 0 to 100 %.',
      sort: 'batteries',
      lane: null,
    });
  if (model.known !== 'lanes')
    wanted.push({
      id: 'members',
      title: 'Frames',
      help: 'Each member has one line, and time runs from left to right. Each arrow is a frame, drawn from sender to receiver.',
      sort: 'members',
      lane: null,
    });
  let topPx = 0;
  const shown = members.filter(Boolean).length;
  return wanted.map((strip) => {
    const isFolded = folded.has(strip.id);
    const rowPx = rowOf(strip.sort, isFolded, shown);
    const rows = strip.sort === 'members' ? shown : (strip.lane?.rows ?? 1);
    const heightPx = 2 * PADDING_PX + Math.max(rows * rowPx, ROW_PX);
    const positioned = { ...strip, folded: isFolded, topPx, rowPx, heightPx };
    topPx += heightPx;
    return positioned;
  });
}

function rowOf(sort: Strip['sort'], folded: boolean, members: number): number {
  if (sort === 'members') return folded ? ROW_PX : Math.max(34, Math.min(62, 520 / (members || 1)));
  if (folded) return FOLDED_PX;
  return sort === 'batteries' ? BATTERY_PX : ROW_PX;
}

export function heightOf(strips: readonly Strip[]): number {
  const last = strips.at(-1);
  return last ? last.topPx + last.heightPx : 0;
}

/** Top of a row in its strip. */
export function rowTop(strip: Strip, row: number): number {
  return strip.topPx + PADDING_PX + row * strip.rowPx;
}

/** The y coordinate of each member's line; null for hidden members. */
export function memberLines(
  strips: readonly Strip[],
  members: readonly boolean[],
): (number | null)[] {
  const strip = strips.find(({ sort }) => sort === 'members');
  let row = 0;
  return members.map((isShown) => {
    if (!isShown || !strip) return null;
    row += 1;
    return rowTop(strip, row - 0.5);
  });
}
