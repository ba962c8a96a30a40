/**
 * Says when the history begins, so that an empty range before it is not mistaken for inactivity.
 */
import { useComputed } from '@preact/signals';
import type { Span } from '../../viewer/span.ts';
import { dayAndTime, localOffsetMs } from '../../viewer/times.ts';
import type { Store } from '../store.ts';

interface Props {
  readonly store: Store;
  readonly span: Span;
}

export function HistoryBegins({ store, span }: Props) {
  const sinceMs = useComputed(() => store.view.value?.hub.historySinceMs ?? null).value;
  if (sinceMs === null || sinceMs <= span.fromMs) return null;
  return <span>History starts at {dayAndTime(sinceMs, 'second', localOffsetMs(sinceMs))}.</span>;
}
