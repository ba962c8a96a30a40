/** Notices about the history that a timeline or a chart shows. */

import { useComputed } from '@preact/signals';
import type { Span } from '../../viewer/span.ts';
import { dayAndTime, localOffsetMs } from '../../viewer/times.ts';
import type { Store } from '../store.ts';
import type { HistoryQuery } from './use-history-query.ts';

/**
 * A loading or error notice for a history request; null once there is a response and no error.
 * `older` means that the previous response is still shown.
 */
export function Pending({
  asked: { answer, problem, again },
  older,
}: {
  readonly asked: HistoryQuery<unknown>;
  readonly older: boolean;
}) {
  if (problem !== null) {
    return (
      <span class="tl-problem" role="alert">
        Failed to load the history: {problem}.{' '}
        {older && answer !== null && 'The timeline shows earlier data. '}
        <button type="button" onClick={again}>
          Retry
        </button>
      </span>
    );
  }
  return answer === null ? <span class="tl-note">Loading history...</span> : null;
}

interface Props {
  readonly store: Store;
  readonly span: Span;
}

/**
 * Says when the history begins, so that an empty range before it is not mistaken for inactivity.
 */
export function HistoryBegins({ store, span }: Props) {
  const sinceMs = useComputed(() => store.view.value?.hub.historySinceMs ?? null).value;
  if (sinceMs === null || sinceMs <= span.fromMs) return null;
  return <span>History starts at {dayAndTime(sinceMs, 'second', localOffsetMs(sinceMs))}.</span>;
}
