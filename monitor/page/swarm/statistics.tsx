/** Recent statistics for operators: charges, wait times, and the robots that are queued now. */
import { formatDuration, plural } from '../../view/format.ts';
import type { FiguresView } from '../../view/view.ts';
import type { Store } from '../store.ts';
import { clock } from '../times.ts';
import { useView } from '../use-view.ts';
import { Facts } from './facts.tsx';

/** The period that the monitor's figures cover. */
const WINDOW_MS = 600_000;

export function Statistics({ store }: { readonly store: Store }) {
  const figures = useView(store, (view) => view?.figures ?? null);
  const startedAtMs = useView(store, (view) => view?.hub.startedAtMs ?? 0);
  const lost = useView(store, (view) => view?.hub.lost ?? 0);
  const nowMs = store.nowMs.value;
  // The figures would count an outage as a time in which nothing happened.
  if (figures === null || !store.live.value.up) return null;
  return (
    <section aria-labelledby="figures-title">
      <h2 id="figures-title">
        {nowMs - startedAtMs < WINDOW_MS
          ? `Since the monitor started at ${clock(startedAtMs)}`
          : 'Last 10 minutes'}
      </h2>
      <Facts class="facts" facts={factsOf(figures, nowMs)} />
      {lost > 0 && (
        <p class="lost-messages warn">
          The monitor has missed {plural(lost, 'event')} since it started, so its statistics and
          history may be incomplete.
        </p>
      )}
    </section>
  );
}

function factsOf({ entries, waitP50Ms, waitP99Ms, waiting }: FiguresView, nowMs: number) {
  const wait = (ms: number | null) => (ms === null ? 'no data' : formatDuration(ms));
  const longest =
    waiting?.sinceMs == null ? '' : `, longest ${formatDuration(nowMs - waiting.sinceMs)}`;
  return [
    ['Charges started', `${entries}`],
    ['Median wait', wait(waitP50Ms)],
    ['99th percentile wait', wait(waitP99Ms)],
    ['Waiting now', `${plural(waiting?.robots ?? 0, 'robot')}${longest}`],
  ] as const;
}
