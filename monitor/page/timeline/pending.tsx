/** The state of a timeline's request. */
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
