/** Polls a history query over a range that ends now. */

import { useComputed } from '@preact/signals';
import { store } from '../store.ts';
import { type HistoryQuery, useHistoryQuery } from '../timeline/use-history-query.ts';

const POLL_MS = 10_000;
export const DAY_MS = 86_400_000;

/**
 * @param query the route and its other parameters, such as `charges?pad=p1`; null fetches nothing
 * @param earliestMs shortens the range, which gives a series a finer resolution
 */
export function useRecent<T>(
  query: string | null,
  lengthMs: number,
  earliestMs = 0,
): HistoryQuery<T> {
  const toMs = useComputed(() => Math.ceil(store.nowMs.value / POLL_MS) * POLL_MS).value;
  const fromMs = Math.min(toMs, Math.max(toMs - lengthMs, earliestMs));
  const range = `${query?.includes('?') ? '&' : '?'}from=${fromMs}&to=${toMs}`;
  return useHistoryQuery<T>(query === null ? null : `api/history/${query}${range}`);
}
