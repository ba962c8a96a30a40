/** The viewer's button and key actions, as pure functions from one view state to the next. */

import type { FilteredModel } from './filtered-model.ts';
import type { ModelIndex, Moment } from './model-index.ts';
import {
  lengthOf,
  middleOf,
  panSpan,
  revealTime,
  type Span,
  spanAround,
  zoomSpan,
} from './span.ts';

export interface ViewState {
  readonly view: Span;
  /** The selected transcript line. */
  readonly chosen: Moment | null;
}

interface ViewedModel {
  readonly data: ModelIndex;
  readonly look: ViewState;
}

interface ActionContext extends ViewedModel {
  readonly shown: FilteredModel;
  /** The full time range that can be viewed. */
  readonly whole: Span;
}

export type Action = keyof ReturnType<typeof actionsIn>;

export const KEYS: Readonly<Record<string, Action>> = {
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
export function selectedLine({ data, look: { chosen } }: ViewedModel): number {
  return chosen === null ? -1 : data.lineOf(chosen);
}

/** Selects a line and brings it into view; -1 selects none. */
export function selectLine({ data, look }: ViewedModel, line: number): ViewState {
  if (line < 0) return { ...look, chosen: null };
  return { view: revealTime(look.view, data.atMs[line]!), chosen: data.momentOf(line) };
}

export function applyAction(scene: ActionContext, action: Action): ViewState {
  return actionsIn(scene)[action]();
}

function actionsIn(scene: ActionContext) {
  const { data, shown, whole, look } = scene;
  const { view, chosen } = look;
  const show = (next: Span): ViewState => ({ view: next, chosen });
  const line = selectedLine(scene);
  const chosenMs = data.atMs[line] ?? Number.NaN;
  // Zoom around the selected line if it is visible, otherwise around the centre.
  const anchorMs = chosenMs >= view.fromMs && chosenMs <= view.toMs ? chosenMs : middleOf(view);
  return {
    in: () => show(zoomSpan(view, 1 / ZOOM, anchorMs)),
    out: () => show(zoomSpan(view, ZOOM, anchorMs)),
    closer: () => show(spanAround(anchorMs, Math.min(lengthOf(view) / CLOSER, CLOSE_MS))),
    earlier: () => show(panSpan(view, -0.25)),
    later: () => show(panSpan(view, 0.25)),
    'much-earlier': () => show(panSpan(view, -0.9)),
    'much-later': () => show(panSpan(view, 0.9)),
    whole: () => show({ fromMs: whole.fromMs, toMs: whole.toMs }),
    start: () => show({ fromMs: whole.fromMs, toMs: whole.fromMs + lengthOf(view) }),
    end: () => show({ fromMs: whole.toMs - lengthOf(view), toMs: whole.toMs }),
    next: () => selectLine(scene, lineAtOffset(shown, line, 1)),
    previous: () => selectLine(scene, lineAtOffset(shown, line, -1)),
    clear: () => selectLine(scene, -1),
    wrong: () => jumpToViolation(scene, line),
  };
}

/** The line `rows` rows below `line` in the filtered transcript, clamped to its ends. */
export function lineAtOffset(shown: FilteredModel, line: number, rows: number): number {
  const row = Math.min(shown.lines.length - 1, Math.max(0, shown.rowOf(line) + rows));
  return shown.lines[row] ?? -1;
}

/** Jumps to the last violation, then to each earlier one. A single violation is zoomed into. */
function jumpToViolation({ data, look }: ActionContext, line: number): ViewState {
  const { wrongs } = data.model;
  const here = line < 0 ? -1 : wrongs.findIndex((violation) => violation.line === line);
  const next = wrongs.at(here < 0 ? -1 : here - 1);
  if (next === undefined) return look;
  if (next === wrongs[here] && revealTime(look.view, next.atMs) === look.view)
    return { ...look, view: zoomSpan(look.view, 1 / CLOSER, next.atMs) };
  return { view: next.focus, chosen: next.line < 0 ? null : data.momentOf(next.line) };
}
