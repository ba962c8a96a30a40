/** The context that every drawing function receives. */

import type { FilteredModel } from './filtered-model.ts';
import type { ModelIndex } from './model-index.ts';
import type { Span } from './span.ts';
import type { Surface } from './surface.ts';
import type { Theme } from './theme.ts';

export interface DrawContext {
  readonly surface: Surface;
  readonly theme: Theme;
  readonly data: ModelIndex;
  readonly shown: FilteredModel;
  readonly view: Span;
  /** The y coordinate of each member's line; null for hidden members. */
  readonly lines: readonly (number | null)[];
}
