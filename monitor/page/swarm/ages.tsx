/**
 * Elapsed times on the monitor's clock. Each re-renders only itself, once a second.
 *
 * While the page is not live, durations freeze, because their current values are unknown. Only the
 * time since the last message keeps growing.
 */

import { formatWholeSeconds } from '../../view/format.ts';
import { store } from '../store.ts';
import { moment } from '../times.ts';

const SOON_MS = 1000;

/** The duration until now, or until the page was last live. */
export function Age({ sinceMs }: { readonly sinceMs: number | null }) {
  const { up, sinceMs: downSinceMs } = store.live.value;
  const nowMs = up ? store.nowMs.value : downSinceMs;
  if (sinceMs === null) return <span class="unknown">unknown</span>;
  return <span class="number">{formatWholeSeconds(nowMs - sinceMs)}</span>;
}

/** The time since a message was received. */
export function Heard({ sinceMs }: { readonly sinceMs: number | null }) {
  if (sinceMs === null) return <span class="unknown">none since the monitor started</span>;
  return <span class="number">{formatWholeSeconds(store.nowMs.value - sinceMs)} ago</span>;
}

/** A time of day, with its date once that is no longer today. */
export function Moment({ atMs }: { readonly atMs: number }) {
  return <span class="number">{moment(atMs, store.nowMs.value)}</span>;
}

/** An estimated wait. It does not count down here, so it is valid only while the monitor updates it. */
export function Expected({ inMs }: { readonly inMs: number | null }) {
  if (inMs === null || !store.live.value.up) return <span class="unknown">unknown</span>;
  return <span class="number">{inMs < SOON_MS ? 'now' : formatWholeSeconds(inMs)}</span>;
}
