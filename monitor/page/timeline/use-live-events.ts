/**
 * Buffers recent live events, which the hub's last response may not include yet.
 *
 * New events do not trigger a render: a busy swarm has hundreds a second, and the timeline
 * re-renders every second anyway.
 */
import { useEffect, useRef } from 'preact/hooks';
import type { HistoryEvent } from '../../view/wire.ts';
import type { Store } from '../store.ts';

const MOST = 2000;
/** Longer than the timeline's longest polling interval. */
const KEPT_MS = 90_000;

export function useLiveEvents(store: Store): { readonly current: readonly HistoryEvent[] } {
  const events = useRef<readonly HistoryEvent[]>([]);
  useEffect(
    () =>
      store.onEvents((came) => {
        const oldestMs = (came.at(-1)?.atMs ?? 0) - KEPT_MS;
        const kept = [...events.current, ...came].filter(({ atMs }) => atMs >= oldestMs);
        events.current = kept.slice(-MOST);
      }),
    [store],
  );
  return events;
}
