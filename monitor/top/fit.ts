/** Helpers that fit text and lists to the size of the terminal. */

export type Tone = 'title' | 'faint' | 'good' | 'busy' | 'waits' | 'bad' | 'plain';
/** Applies a tone's colour to text, if colours are enabled. */
export type Paint = (tone: Tone, text: string) => string;

export interface Size {
  readonly width: number;
  readonly height: number;
}

/** Formats at most `room` lines. If items are omitted, the last line says how many. */
export function fitList<Item>(
  items: readonly Item[],
  room: number,
  line: (item: Item) => string,
  more: (rest: number) => string,
): string[] {
  if (items.length <= room) return items.map(line);
  const shown = items.slice(0, Math.max(0, room - 1));
  return [...shown.map(line), more(items.length - shown.length)];
}

export function truncate(text: string, width: number): string {
  if (text.length <= width) return text;
  return width < 2 ? text.slice(0, Math.max(0, width)) : `${text.slice(0, width - 1)}…`;
}

/** A segment of a line, with its tone. */
export type Part = readonly [tone: Tone, text: string];

export function lineOf(parts: readonly Part[], width: number, paint: Paint): string {
  let room = width;
  let line = '';
  for (const [tone, text] of parts) {
    const fitting = truncate(text, room);
    room -= fitting.length;
    if (fitting !== '') line += paint(tone, fitting);
  }
  return line;
}
