/**
 * Fetches from the hub's history, and keeps the last response until the next one arrives.
 *
 * Dragging and zooming change the query many times a second, so requests are debounced. Responses
 * to superseded requests are dropped.
 */

import { useEffect, useRef, useState } from 'preact/hooks';
import { errorMessage } from '../../view/words.ts';
import type { Store } from '../store.ts';

export interface Asked<T> {
  readonly answer: T | null;
  /** A user-facing error. The last response may still be shown with it. */
  readonly problem: string | null;
  readonly loading: boolean;
  /** Repeats the request. */
  again(): void;
}

const CALM_MS = 120;

/** @param path null fetches nothing */
export function useAnswer<T>(store: Store, path: string | null): Asked<T> {
  const [state, setState] = useState<Omit<Asked<T>, 'again'>>({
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
    const timer = window.setTimeout(ask, first.current ? 0 : CALM_MS);
    first.current = false;
    return () => {
      dropped = true;
      window.clearTimeout(timer);
    };
  }, [store, path, round]);
  return { ...state, again: () => setRound((before) => before + 1) };
}
