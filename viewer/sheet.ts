/** The context that every drawing function receives. */
import type { Data } from './data.ts';
import type { Shown } from './shown.ts';
import type { Span } from './span.ts';
import type { Surface } from './surface.ts';
import type { Theme } from './theme.ts';

export interface Sheet {
  readonly surface: Surface;
  readonly theme: Theme;
  readonly data: Data;
  readonly shown: Shown;
  readonly view: Span;
  /** The y coordinate of each member's line; null for hidden members. */
  readonly lines: readonly (number | null)[];
}
