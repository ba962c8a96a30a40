/**
 * The display state of `roost top`, and how each key changes it. Pure, so that keys can be tested
 * without a terminal.
 */
import { rowOf } from '../../src/runtime/received.ts';

const SORTS = ['queue', 'name', 'battery', 'phase'] as const;
export type Sort = (typeof SORTS)[number];

export interface TopState {
  readonly sort: Sort;
  /** The number of robots scrolled off the top. */
  readonly scroll: number;
  /** Shows only robots whose id, phase or zone contains this text. */
  readonly search: string;
  /** Whether keys go into `search`. */
  readonly typing: boolean;
  /** Only this zone; null for all. */
  readonly zone: string | null;
  readonly help: boolean;
}

export const INITIAL_STATE: TopState = {
  sort: 'queue',
  scroll: 0,
  search: '',
  typing: false,
  zone: null,
  help: false,
};

/** What key handling needs to know about the screen. */
export interface KeyContext {
  readonly zones: readonly string[];
  /** The number of robots that match the search, and how many fit on a page. */
  readonly robots: number;
  readonly page: number;
}

interface KeyPress {
  readonly name?: string | undefined;
  readonly ctrl?: boolean | undefined;
  readonly text?: string | undefined;
}

const MAX_SEARCH_LENGTH = 40;

/** Returns the state after a key press, or null to quit. */
export function applyKey(look: TopState, key: KeyPress, context: KeyContext): TopState | null {
  if (key.ctrl && (key.name === 'c' || key.name === 'd')) return null;
  if (look.typing) return type(look, key);
  if (look.help) return { ...look, help: false };
  const scrolled = scrollBy(key, context);
  if (scrolled !== null) return { ...look, scroll: within(look.scroll + scrolled, context) };
  switch (key.text ?? key.name) {
    case 'q':
      return null;
    case '?':
    case 'h':
      return { ...look, help: true };
    case '/':
      return { ...look, typing: true, search: '', scroll: 0 };
    case 's':
      return { ...look, sort: next(SORTS, look.sort), scroll: 0 };
    case 'z':
      return { ...look, zone: next([null, ...context.zones], look.zone), scroll: 0 };
    default:
      return key.name === 'escape' ? { ...look, search: '', zone: null, scroll: 0 } : look;
  }
}

function type(look: TopState, { name, text = '' }: KeyPress): TopState {
  if (name === 'escape') return { ...look, typing: false, search: '' };
  if (name === 'return' || name === 'enter') return { ...look, typing: false };
  if (name === 'backspace') return { ...look, search: look.search.slice(0, -1) };
  const search = `${look.search}${[...text].filter((letter) => letter >= ' ').join('')}`;
  return { ...look, search: search.slice(0, MAX_SEARCH_LENGTH) };
}

function scrollBy({ name }: KeyPress, { page, robots }: KeyContext): number | null {
  const steps = { up: -1, down: 1, pageup: -page, pagedown: page, space: page };
  return rowOf({ ...steps, home: -robots, end: robots }, name ?? '') ?? null;
}

function within(scroll: number, { page, robots }: KeyContext): number {
  return Math.max(0, Math.min(scroll, robots - page));
}

function next<Choice>(choices: readonly Choice[], present: Choice): Choice {
  return choices[(choices.indexOf(present) + 1) % choices.length]!;
}
