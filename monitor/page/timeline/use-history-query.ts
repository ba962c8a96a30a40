/**
 * Fetches from the monitor's history, and keeps the last response until the next one arrives.
 *
 * Dragging and zooming change the query many times a second, so requests are debounced. Responses
 * to superseded requests are dropped.
 */

import { useComputed } from '@preact/signals';
import { useEffect, useRef, useState } from 'preact/hooks';
import { errorMessage } from '../../view/format.ts';
import { store } from '../store.ts';

export interface HistoryQuery<T> {
  readonly answer: T | null;
  /** A user-facing error. The last response may still be shown with it. */
  readonly problem: string | null;
  readonly loading: boolean;
  /** Repeats the request. */
  again(): void;
}

const DEBOUNCE_MS = 120;

/** @param path null fetches nothing */
export function useHistoryQuery<T>(path: string | null): HistoryQuery<T> {
  const [state, setState] = useState<Omit<HistoryQuery<T>, 'again'>>({
    answer: null,
    problem: null,
    loading: path !== null,
  });
  const [round, setRound] = useState(0);
  const first = useRef(true);
  // Incrementing `round` repeats the request.
  useEffect(() => {
    if (path === null) return;
    let dropped = false;
    setState((before) => ({ ...before, loading: true }));
    const ask = () => {
      store.get<T>(path).then(
        (answer) => {
          if (!dropped) setState({ answer, problem: null, loading: false });
        },
        (error: unknown) => {
          const problem = errorMessage(error);
          if (!dropped) setState((before) => ({ ...before, problem, loading: false }));
        },
      );
    };
    // The first request is not debounced.
    const timer = window.setTimeout(ask, first.current ? 0 : DEBOUNCE_MS);
    first.current = false;
    return () => {
      dropped = true;
      window.clearTimeout(timer);
    };
  }, [path, round, store.reconnects.value]);
  return { ...state, again: () => setRound((before) => before + 1) };
}

const POLL_MS = 10_000;
export const DAY_MS = 86_400_000;

/**
 * Polls a history query over a range that ends now.
 *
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
