/** Notices about the history that a timeline or a chart shows. */

import type { Span } from '../../viewer/span.ts';
import { dayAndTime, localOffsetMs } from '../../viewer/times.ts';
import { useView } from '../store.ts';
import type { HistoryQuery } from './use-history-query.ts';

/** A loading or error notice for a history request; null once there is a response and no error. */
export function Pending({ asked }: { readonly asked: HistoryQuery<unknown> }) {
  const { answer, problem, again } = asked;
  if (problem !== null) {
    return (
      <span class="tl-problem" role="alert">
        Failed to load the history: {problem}.{' '}
        {answer !== null && 'The timeline shows earlier data. '}
        <button type="button" onClick={again}>
          Retry
        </button>
      </span>
    );
  }
  return answer === null ? <span class="tl-note">Loading history...</span> : null;
}

/**
 * Says when the history begins, so that an empty range before it is not mistaken for inactivity.
 */
export function HistoryBegins({ span }: { readonly span: Span }) {
  const sinceMs = useView((view) => view?.hub.historySinceMs ?? null);
  if (sinceMs === null || sinceMs <= span.fromMs) return null;
  return <span>History starts at {dayAndTime(sinceMs, 'second', localOffsetMs(sinceMs))}.</span>;
}
