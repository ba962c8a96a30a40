/**
 * Selects part of the swarm view. The component re-renders only when the selected value changes.
 *
 * `deps` must list everything that `select` uses besides the view. The computed signal keeps its
 * first `select`, so unlisted props would go stale.
 */
import { computed } from '@preact/signals';
import { useMemo } from 'preact/hooks';
import type { SwarmView } from '../view/view.ts';
import type { Store } from './store.ts';

export function useView<T>(
  store: Store,
  select: (view: SwarmView | null) => T,
  deps: readonly unknown[] = [],
): T {
  return useMemo(() => computed(() => select(store.view.value)), [store, ...deps]).value;
}
