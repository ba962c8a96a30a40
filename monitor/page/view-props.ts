/** The props that the shell passes to each lazily loaded view. */
import type { Store } from './store.ts';

export interface ViewProps {
  readonly store: Store;
  /** The part of the address after `?`. */
  readonly query?: string;
}
