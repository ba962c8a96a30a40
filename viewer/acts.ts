/** The viewer's button and key actions, as pure functions from one view state to the next. */
import type { Data, Moment } from './data.ts';
import type { Shown } from './shown.ts';
import { around, lengthOf, middleOf, panned, type Span, showing, zoomed } from './span.ts';

export interface Look {
  readonly view: Span;
  /** The selected transcript line. */
  readonly chosen: Moment | null;
}

export interface Scene {
  readonly data: Data;
  readonly shown: Shown;
  /** The full time range that can be viewed. */
  readonly whole: Span;
  readonly look: Look;
}

export type Act =
  | 'in'
  | 'out'
  | 'earlier'
  | 'later'
  | 'much-earlier'
  | 'much-later'
  | 'whole'
  | 'start'
  | 'end'
  | 'wrong'
  | 'closer'
  | 'next'
  | 'previous'
  | 'clear';

export const KEYS: Readonly<Record<string, Act>> = {
  '+': 'in',
  '=': 'in',
  '-': 'out',
  _: 'out',
  ArrowLeft: 'earlier',
  ArrowRight: 'later',
  PageUp: 'much-earlier',
  PageDown: 'much-later',
  Home: 'start',
  End: 'end',
  0: 'whole',
  f: 'wrong',
  Enter: 'closer',
  n: 'next',
  p: 'previous',
  Escape: 'clear',
};

const ZOOM = 1.6;
const CLOSER = 6;
/** Individual frames are usually distinguishable in a window of this length. */
const CLOSE_MS = 5000;

/** The selected line; -1 for none. */
export function lineIn({ data, look: { chosen } }: Pick<Scene, 'data' | 'look'>): number {
  return chosen === null ? -1 : data.lineOf(chosen);
}

/** Selects a line and brings it into view; -1 selects none. */
export function choosing({ data, look }: Pick<Scene, 'data' | 'look'>, line: number): Look {
  if (line < 0) return { ...look, chosen: null };
  return { view: showing(look.view, data.atMs[line]!), chosen: data.momentOf(line) };
}

export function acting(scene: Scene, act: Act): Look {
  const { data, shown, whole, look } = scene;
  const { view, chosen } = look;
  const show = (next: Span): Look => ({ view: next, chosen });
  const line = lineIn(scene);
  const chosenMs = data.atMs[line] ?? Number.NaN;
  // Zoom around the selected line if it is visible, otherwise around the centre.
  const anchorMs = chosenMs >= view.fromMs && chosenMs <= view.toMs ? chosenMs : middleOf(view);
  switch (act) {
    case 'in':
      return show(zoomed(view, 1 / ZOOM, anchorMs));
    case 'out':
      return show(zoomed(view, ZOOM, anchorMs));
    case 'closer':
      return show(around(anchorMs, Math.min(lengthOf(view) / CLOSER, CLOSE_MS)));
    case 'earlier':
      return show(panned(view, -0.25));
    case 'later':
      return show(panned(view, 0.25));
    case 'much-earlier':
      return show(panned(view, -0.9));
    case 'much-later':
      return show(panned(view, 0.9));
    case 'whole':
      return show({ fromMs: whole.fromMs, toMs: whole.toMs });
    case 'start':
      return show({ fromMs: whole.fromMs, toMs: whole.fromMs + lengthOf(view) });
    case 'end':
      return show({ fromMs: whole.toMs - lengthOf(view), toMs: whole.toMs });
    case 'next':
      return choosing(scene, besides(shown, line, 1));
    case 'previous':
      return choosing(scene, besides(shown, line, -1));
    case 'clear':
      return choosing(scene, -1);
    case 'wrong':
      return goingWrong(scene, line);
  }
}

/** The line `rows` rows below `line` in the filtered transcript, clamped to its ends. */
export function besides(shown: Shown, line: number, rows: number): number {
  const row = Math.min(shown.lines.length - 1, Math.max(0, shown.rowOf(line) + rows));
  return shown.lines[row] ?? -1;
}

/** Jumps to the last violation, then to each earlier one. A single violation is zoomed into. */
function goingWrong({ data, look }: Scene, line: number): Look {
  const { wrongs } = data.model;
  const here = line < 0 ? -1 : wrongs.findIndex((wrong) => wrong.line === line);
  const next = wrongs.at(here < 0 ? -1 : here - 1);
  if (next === undefined) return look;
  if (next === wrongs[here] && showing(look.view, next.atMs) === look.view)
    return { ...look, view: zoomed(look.view, 1 / CLOSER, next.atMs) };
  return { view: next.focus, chosen: next.line < 0 ? null : data.momentOf(next.line) };
}
