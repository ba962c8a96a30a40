/** Helpers that fit text to the size of the terminal. */

import type { NameOf } from '../view/members.ts';
import type { SwarmView } from '../view/view.ts';

export type Tone = 'title' | 'faint' | 'good' | 'busy' | 'waits' | 'bad' | 'plain';
/** Applies a tone's colour to text, if colours are enabled. */
export type Paint = (tone: Tone, text: string) => string;

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Text in which every UTF-16 unit takes one cell. Segmenting is much slower than this test. */
const NARROW = /^[ -\u02ff…█]*$/;
/** East Asian scripts, full-width forms and emoji. */
const WIDE =
  /[\u1100-\u115f\u2e80-\ua4cf\uac00-\ud7a3\uf900-\ufaff\ufe30-\ufe6f\uff00-\uff60\uffe0-\uffe6\u{20000}-\u{3fffd}\p{Emoji_Presentation}]|\ufe0f/u;
const segmenter = new Intl.Segmenter();

function graphemesOf(text: string): string[] {
  return NARROW.test(text)
    ? [...text]
    : Array.from(segmenter.segment(text), ({ segment }) => segment);
}

/** The number of terminal cells that the text takes. */
export function widthOf(text: string): number {
  if (NARROW.test(text)) return text.length;
  return graphemesOf(text).reduce((sum, grapheme) => sum + (WIDE.test(grapheme) ? 2 : 1), 0);
}

export function truncate(text: string, width: number): string {
  if (widthOf(text) <= width) return text;
  const ellipsis = width < 2 ? '' : '…';
  let room = width - ellipsis.length;
  let kept = '';
  for (const grapheme of graphemesOf(text)) {
    room -= WIDE.test(grapheme) ? 2 : 1;
    if (room < 0) break;
    kept += grapheme;
  }
  return kept + ellipsis;
}

export function padEnd(text: string, width: number): string {
  return text + ' '.repeat(Math.max(0, width - widthOf(text)));
}

/** What the rows of a table have in common. */
export interface RowFrame {
  readonly view: SwarmView;
  readonly nowMs: number;
  readonly width: number;
  /** The width of the name column. Longer names are truncated. */
  readonly nameCells: number;
  readonly nameOf: NameOf;
}

export function nameCell(id: string, { nameOf, nameCells }: RowFrame): Part {
  return ['plain', ` ${padEnd(truncate(nameOf(id), nameCells), nameCells)} `];
}

/** A segment of a line, with its tone. */
export type Part = readonly [tone: Tone, text: string];

export function lineOf(parts: readonly Part[], width: number, paint: Paint): string {
  let room = width;
  let line = '';
  for (const [tone, text] of parts) {
    const fitting = truncate(text, room);
    room -= widthOf(fitting);
    if (fitting !== '') line += paint(tone, fitting);
  }
  return line;
}
